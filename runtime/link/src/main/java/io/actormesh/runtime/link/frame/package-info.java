/**
 * Encoding and decoding of link protocol frames, as specified in {@code
 * runtime/link/link-protocol.md}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.link.frame;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
