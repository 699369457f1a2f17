package io.actormesh.runtime.state;

import io.actormesh.runtime.replay.RetryState;
import java.time.Instant;

/**
 * The failure of a consumer to handle an event.
 *
 * @param attempts the number of failed attempts
 * @param error the description of the last failure, which is only for people
 * @param nextAttempt the time of the next attempt, or the epoch if an operator has requested it
 * @param retry the facts that the next attempt receives
 */
public record DeliveryFailure(
    long sequenceNumber, int attempts, String error, Instant nextAttempt, RetryState retry) {}
