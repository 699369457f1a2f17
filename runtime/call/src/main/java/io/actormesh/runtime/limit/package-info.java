/** Enforcement of the {@code throttle.limits} of a policy on the calling or the serving node. */
@CheckReturnValue
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.limit;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
