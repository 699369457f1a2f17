package io.actormesh.runtime.telemetry;

/**
 * The deliveries of an event consumer on this node.
 *
 * @param delivered the number of events that were handled
 * @param failed the number of failed attempts
 * @param inFlight the number of keys whose events are being read or handled
 * @param bufferedBytes the estimated size of the pending events in memory
 */
public record ConsumerDeliverySnapshot(
    String consumer,
    String service,
    long delivered,
    long failed,
    int inFlight,
    long bufferedBytes,
    DeliveryDelays.Snapshot delays) {}
