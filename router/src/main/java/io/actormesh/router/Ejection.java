package io.actormesh.router;

import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jetbrains.annotations.ApiStatus;

/**
 * The outlier ejection state of an endpoint. An endpoint is ejected when calls to it fail or are
 * too slow, even though its node is reachable. Thread-safe; reads are cheap.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Ejection {

  /**
   * An immutable snapshot of the local ejection state.
   *
   * @param reason the human-readable reason for the ejection, or an empty string if the endpoint is
   *     not ejected
   * @param sinceNanos the time at which the endpoint was ejected or readmitted
   * @param untilNanos the earliest time at which a probe call may be sent
   * @param times the number of recent ejections, including the current ejection
   * @param onTrial whether a probe call is in flight
   * @hidden
   */
  public record State(String reason, long sinceNanos, long untilNanos, int times, boolean onTrial) {

    /**
     * Returns whether this node has ejected the endpoint because calls from this node failed or
     * were too slow. Ejections that other nodes have agreed on are not considered.
     */
    public boolean out() {
      return !reason.isEmpty();
    }
  }

  private static final State NOT_EJECTED = new State("", 0, 0, 0, false);

  private static final AtomicReferenceFieldUpdater<Ejection, State> STATE =
      AtomicReferenceFieldUpdater.newUpdater(Ejection.class, State.class, "state");

  /**
   * The maximum time by which the probe call to an ejected endpoint may be overdue. After this
   * time, the failures that caused the ejection are considered stale, and this node stops reporting
   * the endpoint to other nodes as failing.
   */
  private static final long MAX_PROBE_OVERDUE_NANOS = 2_000_000_000;

  private volatile State state = NOT_EJECTED;
  private volatile String quorumCallers = "";
  private volatile long slowThresholdNanos = Long.MAX_VALUE;
  private final FailureStreak streak = new FailureStreak();
  private final AttemptTally tally = new AttemptTally();

  /** Returns whether the endpoint is ejected, either by this node or by a quorum of callers. */
  public boolean ejected() {
    return state.out() || !quorumCallers.isEmpty();
  }

  /**
   * Returns the human-readable reason for the ejection, or an empty string if the endpoint is not
   * ejected.
   */
  public String reason() {
    String localReason = state.reason();
    String quorumReason = quorumCallers.isEmpty() ? "" : "ejected by " + quorumCallers;
    return localReason.isEmpty() || quorumReason.isEmpty()
        ? localReason + quorumReason
        : localReason + "; " + quorumReason;
  }

  /** Returns the current local ejection state. */
  public State state() {
    return state;
  }

  /**
   * Atomically replaces the state, unless another thread has changed it first.
   *
   * @param expected the value previously returned by {@link #state()}
   */
  public boolean change(State expected, State next) {
    return STATE.compareAndSet(this, expected, next);
  }

  /**
   * Records that a quorum of callers has ejected the endpoint.
   *
   * @param names the names of those callers, or an empty string to clear the quorum ejection
   */
  public void agreed(String names) {
    quorumCallers = names;
  }

  /**
   * Returns whether this node should report the endpoint to other nodes as failing. This is the
   * case from the ejection until the next probe call is 2 seconds overdue.
   */
  public boolean suspected(long nowNanos) {
    State current = state;
    return current.out() && nowNanos - current.untilNanos() < MAX_PROBE_OVERDUE_NANOS;
  }

  /**
   * Sets the latency threshold for probe calls to the ejected endpoint. A probe call that takes at
   * least this long counts as a failure.
   */
  public void slowFrom(long nanos) {
    slowThresholdNanos = nanos;
  }

  /** Returns whether a reply with the given latency is too slow to count as a successful probe. */
  public boolean tooSlow(long latencyNanos) {
    return latencyNanos >= slowThresholdNanos;
  }

  /** Readmits the endpoint and resets its counts of ejections and consecutive failures. */
  public void reset() {
    state = NOT_EJECTED;
    quorumCallers = "";
    streak.end();
  }

  /** Returns the counter of the endpoint's consecutive failures. */
  public FailureStreak streak() {
    return streak;
  }

  /** Returns the statistics of the endpoint's recent attempts. */
  public AttemptTally tally() {
    return tally;
  }
}
