package io.actormesh.runtime.state;

import java.time.Instant;
import java.util.Optional;

/**
 * A key that has pending events.
 *
 * @param first the lowest pending sequence number
 * @param since the time at which that event became pending
 * @param lane the lane in which that event waits or is claimed
 */
public record PendingKey(
    String key,
    long first,
    Instant since,
    Optional<DeliveryFailure> failure,
    Optional<String> lane) {

  /** Creates a key that is in no lane. */
  public PendingKey(String key, long first, Instant since, Optional<DeliveryFailure> failure) {
    this(key, first, since, failure, Optional.empty());
  }
}
