/**
 * The delivery of events to a consumer. {@code DeliveryScheduler} decides what to do next without
 * I/O or threads, and {@code DeliveryEngine} runs its tasks.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.events.delivery;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
