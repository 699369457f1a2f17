package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.policy.OperationNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request for the lanes of a consumer or for the failed instances of its workflow. The component
 * names are part of the wire format.
 *
 * @param lane the lane's name. If it is empty, the request for failed instances covers all lanes
 * @param limits the new limits of {@link Action#LIMIT}, or null for the declared ones
 * @param revision the {@linkplain #revisionOf revision} that {@link Action#LIMIT} requires, or the
 *     {@link Reply#revision} up to which {@link Action#RETRY_FAILED} retries. An empty string means
 *     any
 * @param cursor the {@link Reply#next} of the previous page, or an empty string
 * @param limit the page size
 * @param names the lanes of {@link Action#OVERRUNS}
 */
public record LaneRequest(
    Action action,
    String lane,
    @Nullable LaneLimits limits,
    String revision,
    String cursor,
    int limit,
    List<String> names) {

  /** The operations. */
  public enum Action {
    LIST,
    STATUS,
    LIMIT,
    PAUSE,
    RESUME,
    LIST_FAILED,
    RETRY_FAILED,
    /** Counts the attempts that have timed out and still hold slots on the receiving node. */
    OVERRUNS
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
   * @param revision the ordinal of the latest failure in all pages of a list
   * @param conflict whether the limits were not changed because they have another revision
   * @param overruns the result of {@link Action#OVERRUNS}, by lane
   */
  public record Reply(
      Owner owner,
      List<LaneStatus> lanes,
      List<FailedInstance> failed,
      String next,
      long count,
      long revision,
      boolean conflict,
      Map<String, Integer> overruns) {

    /** Returns a copy in which a node's overruns count as running. They have no stored claim. */
    Reply plus(Map<String, Integer> more) {
      List<LaneStatus> sums =
          lanes.stream()
              .map(
                  it ->
                      new LaneStatus(
                          it.name(),
                          it.limits(),
                          it.customLimits(),
                          it.paused(),
                          it.waiting(),
                          it.running() + more.getOrDefault(it.name(), 0),
                          it.retrying(),
                          it.failed(),
                          it.oldest()))
              .toList();
      return new Reply(owner, sums, failed, next, count, revision, conflict, overruns);
    }
  }

  /** Returns a request that has neither limits nor pages. */
  public static LaneRequest of(Action action, String lane) {
    return page(action, lane, "", 1);
  }

  public static LaneRequest page(Action action, String lane, String cursor, int limit) {
    return new LaneRequest(action, lane, null, "", cursor, limit, List.of());
  }

  /** Returns the request that sets the limits of a lane, or resets them if they are null. */
  public static LaneRequest limit(String lane, @Nullable LaneLimits limits) {
    return new LaneRequest(Action.LIMIT, lane, limits, "", "", 1, List.of());
  }

  static LaneRequest overruns(List<String> names) {
    return new LaneRequest(Action.OVERRUNS, "", null, "", "", 1, names);
  }

  /** Returns a copy that is conditional on the given revision. */
  public LaneRequest ifRevision(String expected) {
    return new LaneRequest(action, lane, limits, expected, cursor, limit, List.of());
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
    if (action == Action.RETRY_FAILED && !revision.matches("[0-9]{0,18}")) {
      return Optional.of(
          "The revision is invalid (expected: the value of 'revision' in the list of failed instances)");
    }
    boolean allLanes = lane.isEmpty() && (action == Action.LIST || concernsFailed());
    return RoutedConsumerAdmin.validatePage(cursor, limit)
        .or(() -> allLanes ? Optional.empty() : LaneNames.problem(lane));
  }
}
