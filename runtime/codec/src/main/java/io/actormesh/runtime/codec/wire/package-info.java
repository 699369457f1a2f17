/** The choice of a codec for a call, and the values that are not typed by a contract. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.wire;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
