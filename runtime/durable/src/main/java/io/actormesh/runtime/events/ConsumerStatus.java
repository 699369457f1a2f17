package io.actormesh.runtime.events;

import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.WorkflowIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The backlog of a registered consumer in the whole mesh.
 *
 * @param pendingEvents the number of events that have not been acknowledged
 * @param oldestPending the time of the oldest pending event, or null if there is none. An event in
 *     a lane counts only after repeated failures
 * @param parkedKeys the number of keys whose first pending event has failed
 * @param runningOn the nodes that run the consumer. If there are none, the backlog only grows
 * @param missingOn the nodes that host the source service but do not run the consumer. The events
 *     of their partitions stay pending
 * @param instances the numbers of instances if the consumer runs the steps of a workflow, and
 *     otherwise null
 * @param lanes the totals of the consumer's lanes, or null if it has none
 * @param countedAt the time of the counts, which may be cached
 * @param lowerBounds whether counting stopped before the end of the backlog
 * @hidden
 */
@ApiStatus.Internal
public record ConsumerStatus(
    String name,
    String service,
    long pendingEvents,
    @Nullable Instant oldestPending,
    long parkedKeys,
    List<String> runningOn,
    List<String> missingOn,
    boolean paused,
    WorkflowIndex.@Nullable Counts instances,
    LaneStore.@Nullable Totals lanes,
    Instant countedAt,
    boolean lowerBounds) {

  /** Returns the age of the oldest pending event, or zero if there is none. */
  public Duration oldestPendingAge(Instant now) {
    return oldestPending == null || oldestPending.isAfter(now)
        ? Duration.ZERO
        : Duration.between(oldestPending, now);
  }
}
