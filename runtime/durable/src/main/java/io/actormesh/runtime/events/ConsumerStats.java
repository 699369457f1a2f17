package io.actormesh.runtime.events;

import io.actormesh.runtime.telemetry.DeliveryDelays;
import org.jetbrains.annotations.ApiStatus;

/**
 * The counters and gauges of a consumer on one node.
 *
 * @param delivered the number of stored events that were processed successfully
 * @param failures the number of failed deliveries, including timeouts and unreadable events
 * @param inFlight the number of keys whose events are being read or processed
 * @param bufferedEvents the number of events that are held in memory
 * @param bufferedBytes the estimated size of those events
 * @param overflows the number of committed events that did not fit into the buffer, and are read
 *     from the database instead
 * @param delays the time from the write of each delivered event until it was processed
 * @hidden
 */
@ApiStatus.Internal
public record ConsumerStats(
    String name,
    String service,
    long delivered,
    long failures,
    int inFlight,
    int bufferedEvents,
    long bufferedBytes,
    long overflows,
    DeliveryDelays.Snapshot delays) {

  /** Creates statistics without delays. */
  public ConsumerStats(
      String name,
      String service,
      long delivered,
      long failures,
      int inFlight,
      int bufferedEvents,
      long bufferedBytes,
      long overflows) {
    this(
        name,
        service,
        delivered,
        failures,
        inFlight,
        bufferedEvents,
        bufferedBytes,
        overflows,
        DeliveryDelays.Snapshot.EMPTY);
  }

  /** Returns a copy with the given delays. */
  public ConsumerStats withDelays(DeliveryDelays.Snapshot recorded) {
    return new ConsumerStats(
        name,
        service,
        delivered,
        failures,
        inFlight,
        bufferedEvents,
        bufferedBytes,
        overflows,
        recorded);
  }
}
