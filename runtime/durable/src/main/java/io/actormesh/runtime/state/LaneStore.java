package io.actormesh.runtime.state;

import io.actormesh.runtime.lane.LaneLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The lanes of consumers. Only the first pending event of a key can be in a lane, where it waits
 * until it is claimed. A claim counts against its lane's concurrency until its outcome is stored or
 * it expires, so the limits hold for any number of nodes.
 *
 * <p>A lane has two queues. An event that has failed twice waits in the retry queue, which is
 * served last. Times are those of the {@link ApplicationClock}. All methods block, are thread-safe,
 * and throw {@link StoreUnavailableException} if the database fails.
 */
public interface LaneStore {

  /** The maximum time between a claim and its start, which lets a rate exceed that of claims. */
  Duration RESERVATION = Duration.ofMillis(50);

  /** The number at which a {@link Snapshot} stops counting the events of a queue. */
  int MAX_COUNT = 100_000;

  /**
   * The lane of an event.
   *
   * @param hiddenAttempt whether an attempt may have started without a claim
   */
  record Assignment(String key, long sequenceNumber, String lane, boolean hiddenAttempt) {}

  /**
   * A request for claims in one lane.
   *
   * @param limit the maximum number of claims
   * @param retryLimit the maximum number of claims from the retry queue
   * @param running the caller's attempts in the lane, which count even if their claims have expired
   */
  record Request(String lane, int limit, int retryLimit, int running) {}

  /**
   * The response to a {@link Request}. Its times respect the rate, and are empty in a paused lane.
   * In a full lane, they are no earlier than the first expiry of a claim.
   *
   * @param nextReady the time of the next possible claim outside the retry queue. If no event waits
   *     there, it is the first expiry of a claim that existed before the request, if any
   * @param nextRetry the time of the next possible claim from the retry queue
   * @param full whether the lane has no free slot after these claims
   */
  record Grant(
      String lane,
      List<Claim> claims,
      Optional<Instant> nextReady,
      Optional<Instant> nextRetry,
      boolean full) {}

  /**
   * The permission for one attempt to deliver the first pending event of a key.
   *
   * @param token a random number that distinguishes this claim from others for the event
   * @param hiddenAttempt whether an earlier attempt may have started without a stored outcome
   * @param startAt the time before which the lane's rate forbids the attempt
   * @param place the position to which a released event returns
   */
  record Claim(
      PendingKey pending,
      String lane,
      long token,
      boolean hiddenAttempt,
      Instant startAt,
      Place place) {}

  /**
   * The position of an event, which only the store interprets.
   *
   * @param row the last sequence number of the event's row
   */
  record Place(long row, int queue, long readyAt) {}

  /** The end of a claim. It is ignored if the event has been claimed again, skipped or erased. */
  sealed interface Outcome {
    Claim claim();
  }

  /**
   * An acknowledgement of the events from the claimed one to {@code last}.
   *
   * @param keepLane whether the key's next pending event joins the end of the same lane
   */
  record Handled(Claim claim, EventPosition last, boolean keepLane) implements Outcome {}

  /** A failed attempt. The event stays in its lane, and is ready at its next attempt. */
  record Failed(Claim claim, DeliveryFailure failure) implements Outcome {}

  /** The end of a claim whose attempt has not started. The event returns to its place. */
  record Released(Claim claim) implements Outcome {}

  /**
   * A step of a search for lanes.
   *
   * @param rest the positions at which the search continues, which are empty at its end
   * @param examined the number of lanes that the step has read
   */
  record LanePage(List<String> lanes, Map<Integer, String> rest, int examined) {}

  /**
   * A step of a scan of a partition.
   *
   * @param next the key after which the scan continues, or empty at the end of the partition
   * @param examined the number of rows that the step has read
   */
  record KeyPage(List<PendingKey> keys, Optional<String> next, int examined) {}

  /**
   * The state of a lane.
   *
   * @param limits the lane's own limits, or empty if it has the default limits
   * @param waiting the number of keys without a claim; a lower bound from {@link #MAX_COUNT} on
   * @param running the number of unexpired claims
   * @param oldest the earliest time at which a waiting event has become or will become ready
   * @param permittedAt the time before which the rate forbids a start, as of the last claim
   */
  record Snapshot(
      String lane,
      Optional<LaneLimits> limits,
      boolean paused,
      long waiting,
      int running,
      Optional<Instant> oldest,
      Instant permittedAt) {}

  /** The totals of a consumer's lanes. An active lane has a waiting or a claimed event. */
  record Totals(long waiting, long running, long activeLanes, long pausedLanes) {}

  /**
   * Adds events to their lanes. It ignores an event that already has a lane, or that is not the
   * first pending event of its key. The list contains each key at most once.
   */
  void assign(RegisteredConsumer consumer, List<Assignment> assignments);

  /**
   * Claims events within the limits of their lanes, in one transaction.
   *
   * @param requests at most 256 requests for distinct lanes
   * @param duration the time from the start of a claim to its expiry
   * @return a grant for each request, in the same order
   */
  List<Grant> claim(
      RegisteredConsumer consumer, List<Request> requests, LaneLimits defaults, Duration duration);

  /**
   * Claims the first event of each key if it is in a lane and has no unexpired claim, regardless of
   * limits, pauses and backoffs. The caller must not start the work that the lane limits.
   */
  List<Claim> claimKeys(RegisteredConsumer consumer, Collection<String> keys, Duration duration);

  /**
   * Returns each claimed event and the one after it, if any, by key. A key is omitted if such an
   * event is large or unreadable, so that the caller must use {@link ConsumerStore#events}.
   */
  Map<String, List<StoredEvent>> events(RegisteredConsumer consumer, List<Claim> claims);

  /**
   * Stores the outcomes of claims for distinct keys.
   *
   * @return the keys whose next row of pending events has no lane, as of a time after the commit
   */
  Set<String> finish(RegisteredConsumer consumer, List<Outcome> outcomes);

  /**
   * Returns the next lanes that are not paused, and have an event that is ready or a claim that
   * expires by the given time. A step examines a few hundred lanes.
   *
   * @param after the last examined lane of each partition to search, initially an empty string
   */
  LanePage readyLanes(RegisteredConsumer consumer, Map<Integer, String> after, Instant by);

  /**
   * Acts like {@link ConsumerStore#pendingKeys}, but passes over the keys in lanes, and reads at
   * most a few thousand rows.
   *
   * @param withLaterEvents whether to include a key in a lane if it has several pending events
   */
  KeyPage scan(
      RegisteredConsumer consumer,
      int partition,
      String afterKey,
      int limit,
      boolean withLaterEvents);

  /**
   * Sets the limits of a lane, or restores its default limits. Later claims respect them.
   *
   * @param precondition tests the lane's own limits, atomically with the change
   * @return false if the precondition has failed, so that nothing has changed
   */
  boolean setLimits(
      RegisteredConsumer consumer,
      String lane,
      Optional<LaneLimits> limits,
      Predicate<Optional<LaneLimits>> precondition);

  /** Pauses or resumes a lane. Its existing claims stay valid. */
  void setPaused(RegisteredConsumer consumer, String lane, boolean paused);

  boolean isPaused(RegisteredConsumer consumer, String lane);

  Snapshot snapshot(RegisteredConsumer consumer, String lane);

  /**
   * Returns the lanes that have events, their own limits or a pause, in the order of their names.
   *
   * @param after the last lane of the previous page, or an empty string for the first page
   */
  List<Snapshot> list(RegisteredConsumer consumer, String after, int limit);

  Counted<Totals> totals(RegisteredConsumer consumer, Instant deadline);
}
