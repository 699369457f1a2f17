/**
 * The compact codec, which omits field names, and the copies that replace serialization in a local
 * call.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.compact;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
