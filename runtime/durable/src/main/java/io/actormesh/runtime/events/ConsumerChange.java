package io.actormesh.runtime.events;

import org.jetbrains.annotations.ApiStatus;

/**
 * A change that an operator makes to the delivery of a consumer.
 *
 * @hidden
 */
@ApiStatus.Internal
public enum ConsumerChange {
  /** Stops starting deliveries on all nodes. */
  PAUSE,
  /** Ends a pause. */
  RESUME,
  /** Makes the events of a key pending again, starting at a sequence number. */
  REDELIVER,
  /** Retries a parked key, and evaluates the rejection of its last call again. */
  REEVALUATE
}
