/** The monotonic clock and the timers of a node, which tests replace with virtual time. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.time;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
