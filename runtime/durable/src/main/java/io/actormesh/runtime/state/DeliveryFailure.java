package io.actormesh.runtime.state;

import java.time.Instant;

/**
 * The failure of a consumer to handle an event.
 *
 * @param attempts the number of failed attempts
 * @param error the description of the last failure
 */
public record DeliveryFailure(
    long sequenceNumber, int attempts, String error, Instant nextAttempt) {

  /** The time of the next attempt by which an operator has a rejection evaluated again. */
  public static final Instant REEVALUATE = Instant.ofEpochMilli(1);
}
