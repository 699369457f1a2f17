package io.actormesh.runtime.limit;

import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the {@code throttle.limits} of a policy on matching calls. Thread-safe. If the policy
 * has no limits, the overhead per call is a single check. Objects are allocated only when the
 * limits change.
 *
 * <p>A call releases permits to the same limits from which it acquired them, even if the policy has
 * changed in the meantime.
 */
public final class CallLimiter {

  private final CallLimit.At at;
  private final long startNanos;
  private final Map<LimitStatus.Id, LimitStatus> statuses = new ConcurrentHashMap<>();
  private volatile State state = new State(List.of(), new LimitStatus[0]);

  /**
   * Creates a limiter with no calls in flight.
   *
   * @param at the side on which this limiter runs; limits for the other side are ignored
   */
  public CallLimiter(CallLimit.At at, long nowNanos) {
    this.at = at;
    this.startNanos = nowNanos;
  }

  /** The limits of a policy and the status of each limit. */
  // The record is never compared, and an array is faster than a list.
  @SuppressWarnings("ArrayRecordComponent")
  private record State(List<CallLimit> limits, LimitStatus[] statuses) {}

  /**
   * Acquires a permit from each limit that matches a call. Returns {@code null} if the call is
   * admitted, in which case {@link #leave} must be invoked later. Otherwise returns the rejection.
   *
   * @param limits the limits of the call's policy
   * @param shadow whether all limits are in shadow mode
   */
  public @Nullable Refused enter(LimitedCall call, List<CallLimit> limits, boolean shadow) {
    if (limits.isEmpty()) {
      return null;
    }
    LimitStatus[] current = statusesFor(limits);
    for (int i = 0; i < current.length; i++) {
      CallLimit limit = limits.get(i);
      if (appliesTo(limit, call)) {
        Refused rejection = current[i].enter(call, limit, shadow);
        if (rejection != null) {
          leave(call, limits, i, Outcome.UNUSED, call.admittedNanos());
          return rejection;
        }
      }
    }
    return null;
  }

  private boolean appliesTo(CallLimit limit, LimitedCall call) {
    return limit.at() == at && limit.matches(call, call.route(), call.operationRoutes());
  }

  /**
   * Releases the permits of an admitted call. The outcome is {@code UNUSED} if a later check
   * rejected the call.
   */
  public void leave(LimitedCall call, List<CallLimit> limits, Outcome outcome, long nowNanos) {
    if (!limits.isEmpty()) {
      leave(call, limits, limits.size(), outcome, nowNanos);
    }
  }

  private void leave(
      LimitedCall call, List<CallLimit> limits, int acquiredCount, Outcome outcome, long nowNanos) {
    State current = state;
    for (int i = 0; i < acquiredCount; i++) {
      CallLimit limit = limits.get(i);
      boolean mustRelease =
          outcome == Outcome.UNUSED || limit.most() instanceof CallLimit.Most.InFlight;
      if (mustRelease && appliesTo(limit, call)) {
        LimitStatus status = isCurrent(current, limits) ? current.statuses[i] : statusOf(limit);
        status.leave(call, limit, outcome, nowNanos);
      }
    }
  }

  /** Returns the statistics of a policy's limits. */
  public Stream<LimitSnapshot> stats(List<CallLimit> limits) {
    return limits.stream()
        .filter(limit -> limit.at() == at)
        .map(limit -> statusOf(limit).snapshot(limit));
  }

  private LimitStatus[] statusesFor(List<CallLimit> limits) {
    State current = state;
    if (!isCurrent(current, limits)) {
      current =
          new State(limits, limits.stream().map(this::updateStatus).toArray(LimitStatus[]::new));
      state = current;
    }
    return current.statuses;
  }

  // A policy always returns the same list instance, so a cheap identity check is sufficient.
  @SuppressWarnings("ReferenceEquality")
  private static boolean isCurrent(State state, List<CallLimit> limits) {
    return state.limits == limits;
  }

  private LimitStatus updateStatus(CallLimit limit) {
    LimitStatus status = statusOf(limit);
    status.update(limit);
    return status;
  }

  /**
   * Returns the status of a limit. After a policy change, the existing status is reused if the
   * limit has the same name and kind.
   */
  private LimitStatus statusOf(CallLimit limit) {
    return statuses.computeIfAbsent(
        LimitStatus.Id.of(limit), id -> new LimitStatus(limit, startNanos));
  }
}
