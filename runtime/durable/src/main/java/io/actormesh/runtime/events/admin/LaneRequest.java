package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.policy.OperationNames;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request for the lanes of a consumer or for the failed instances of its workflow. The component
 * names are part of the wire format.
 *
 * @param lane the lane's name. If it is empty, the request for failed instances covers all lanes
 * @param limits the new limits of {@link Action#LIMIT}, or null for the declared ones
 * @param revision the {@linkplain #revisionOf revision} that {@link Action#LIMIT} requires, or an
 *     empty string for any
 * @param cursor the {@link Reply#next} of the previous page, or an empty string
 * @param limit the page size
 */
public record LaneRequest(
    Action action,
    String lane,
    @Nullable LaneLimits limits,
    String revision,
    String cursor,
    int limit) {

  /** The operations. */
  public enum Action {
    LIST,
    STATUS,
    LIMIT,
    PAUSE,
    RESUME,
    LIST_FAILED,
    RETRY_FAILED
  }

  /**
   * The state of the consumer or workflow to which the lanes belong.
   *
   * @param hasLanes whether the release that runs it declares lanes
   * @param pausedLanes the paused lanes among those of the reply's failed instances
   */
  public record Owner(boolean hasLanes, boolean paused, List<String> pausedLanes) {}

  /**
   * The reply to any action. Components that the action does not use are empty or zero.
   *
   * @param lanes a page of lanes, or the requested lane
   * @param next the cursor of the next page, or an empty string on the last page
   * @param count the number of instances that a bulk retry covers
   * @param conflict whether the limits were not changed because they have another revision
   */
  public record Reply(
      Owner owner,
      List<LaneStatus> lanes,
      List<FailedInstance> failed,
      String next,
      long count,
      boolean conflict) {}

  /** Returns a request that has neither limits nor pages. */
  public static LaneRequest of(Action action, String lane) {
    return page(action, lane, "", 1);
  }

  public static LaneRequest page(Action action, String lane, String cursor, int limit) {
    return new LaneRequest(action, lane, null, "", cursor, limit);
  }

  /** Returns the request that sets the limits of a lane, or resets them if they are null. */
  public static LaneRequest limit(String lane, @Nullable LaneLimits limits) {
    return new LaneRequest(Action.LIMIT, lane, limits, "", "", 1);
  }

  /** Returns a copy that changes the limits only if they have the given revision. */
  public LaneRequest ifRevision(String expected) {
    return new LaneRequest(action, lane, limits, expected, cursor, limit);
  }

  /**
   * Returns the revision of a lane's limits. It spells them out, so it needs no stored counter, and
   * also changes if a release declares other limits.
   */
  public static String revisionOf(LaneLimits limits, boolean custom) {
    return (custom ? "custom-" : "declared-")
        + limits.concurrency()
        + limits
            .rate()
            .map(it -> "-" + it.permits() + "-" + it.period() + "-" + it.burst())
            .orElse("");
  }

  /** Returns the name by which access rules refer to a request for a consumer's lane. */
  String operation() {
    return action == Action.STATUS ? OperationNames.READ_LANES : OperationNames.MANAGE_LANES;
  }

  boolean concernsFailed() {
    return action == Action.LIST_FAILED || action == Action.RETRY_FAILED;
  }

  /** Returns the problem of an invalid request. */
  public Optional<String> validate() {
    if (action == Action.LIST_FAILED && !cursor.matches("[0-9]{0,18}")) {
      return Optional.of(
          "The cursor is invalid (expected: the value of 'next' in the previous page)");
    }
    boolean allLanes = lane.isEmpty() && (action == Action.LIST || concernsFailed());
    return RoutedConsumerAdmin.validatePage(cursor, limit)
        .or(() -> allLanes ? Optional.empty() : LaneNames.problem(lane));
  }
}
