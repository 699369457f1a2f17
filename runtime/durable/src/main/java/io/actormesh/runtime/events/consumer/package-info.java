/** The registration and the lifecycle of the event consumers that run on a node. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.events.consumer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
