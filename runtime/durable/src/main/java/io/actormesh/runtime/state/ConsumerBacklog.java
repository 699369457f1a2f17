package io.actormesh.runtime.state;

import java.time.Instant;
import java.util.Optional;

/**
 * The statistics of a consumer's pending events.
 *
 * @param oldest the time at which the oldest event became pending, or empty if none is pending. An
 *     event in a lane counts only while it waits after repeated failures
 * @param truncated whether counting stopped at two million rows, so that the numbers are lower
 *     bounds
 */
public record ConsumerBacklog(
    long events, long failingKeys, Optional<Instant> oldest, boolean truncated) {}
