/** The thread pools, event loops and timers that run hosted services. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.host.dispatch;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
