/**
 * The rules that all formats share: absent and secret fields, the text of scalars and map keys, and
 * buffers.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.value;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
