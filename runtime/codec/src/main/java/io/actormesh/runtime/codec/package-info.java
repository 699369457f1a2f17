/**
 * The interfaces and errors of the codecs for messages and replies. Each format has a subpackage,
 * and {@code wire.Codecs} selects one.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
