/** Fixed limits that services, operations, keys and callers share fairly. */
@CheckReturnValue
@ApiStatus.Internal
@NullMarked
package io.actormesh.throttle.share;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
