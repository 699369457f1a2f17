package io.actormesh.runtime.state;

import java.time.Instant;
import java.util.Optional;

/**
 * A key that has pending events.
 *
 * @param first the lowest pending sequence number
 * @param since the time at which that event became pending
 */
public record PendingKey(
    String key, long first, Instant since, Optional<DeliveryFailure> failure) {}
