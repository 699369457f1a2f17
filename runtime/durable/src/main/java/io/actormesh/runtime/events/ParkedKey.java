package io.actormesh.runtime.events;

import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;

/**
 * A key whose first pending event has failed, so that its later events wait.
 *
 * @param sequenceNumber the sequence number of the failed event
 * @param failures the number of failed deliveries of that event
 * @param error the description of the last failure
 * @param lanePaused whether the event is in a paused lane
 * @hidden
 */
@ApiStatus.Internal
public record ParkedKey(
    String key,
    long sequenceNumber,
    int failures,
    Instant nextAttempt,
    String error,
    boolean lanePaused) {}
