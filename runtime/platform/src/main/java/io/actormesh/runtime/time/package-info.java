/** The threads of a node, and its monotonic clock and timers, which tests can replace. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.time;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
