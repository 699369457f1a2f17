package io.actormesh.runtime.telemetry;

import java.time.Duration;

/**
 * The backlog of an event consumer in the whole mesh.
 *
 * @param oldestAge the age of the oldest pending event, or zero if there is none
 * @param nodes the number of nodes that run the consumer
 */
public record ConsumerBacklogSnapshot(
    String consumer,
    String service,
    long pendingEvents,
    Duration oldestAge,
    long failingKeys,
    int nodes) {}
