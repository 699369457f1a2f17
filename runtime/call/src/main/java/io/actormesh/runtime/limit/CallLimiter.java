package io.actormesh.runtime.limit;

import io.actormesh.router.traffic.CallMatchIndex;
import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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
  private volatile State state;

  /**
   * Creates a limiter with no calls in flight.
   *
   * @param at the side on which this limiter runs; limits for the other side are ignored
   */
  public CallLimiter(CallLimit.At at, long nowNanos) {
    this.at = at;
    this.startNanos = nowNanos;
    this.state = newState(List.of(), this::statusOf);
  }

  /**
   * The limits of a policy.
   *
   * @param own the limits for this side, to whose positions the statuses and the index refer
   */
  private record State(
      List<CallLimit> limits,
      List<CallLimit> own,
      List<LimitStatus> statuses,
      CallMatchIndex index) {}

  /** Returns whether any of a policy's limits is enforced on this side. */
  public boolean enforcesAny(List<CallLimit> limits) {
    return !limits.isEmpty() && !stateFor(limits).own.isEmpty();
  }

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
    State current = stateFor(limits);
    for (int i = -1; (i = call.nextCandidate(current.index, i + 1)) != CallMatchIndex.END; ) {
      CallLimit limit = current.own.get(i);
      if (appliesTo(limit, call)) {
        Refused rejection = current.statuses.get(i).enter(call, limit, shadow);
        if (rejection != null) {
          leave(call, current, i, Outcome.UNUSED, call.admittedNanos());
          return rejection;
        }
      }
    }
    return null;
  }

  private static boolean appliesTo(CallLimit limit, LimitedCall call) {
    return limit.matches(call, call.route(), call.operationRoutes());
  }

  /**
   * Releases the permits of an admitted call. The outcome is {@code UNUSED} if a later check
   * rejected the call.
   */
  public void leave(LimitedCall call, List<CallLimit> limits, Outcome outcome, long nowNanos) {
    if (!limits.isEmpty()) {
      State current = state;
      State entered = isCurrent(current, limits) ? current : newState(limits, this::statusOf);
      leave(call, entered, entered.own.size(), outcome, nowNanos);
    }
  }

  private static void leave(
      LimitedCall call, State entered, int acquiredCount, Outcome outcome, long nowNanos) {
    for (int i = -1; (i = call.nextCandidate(entered.index, i + 1)) < acquiredCount; ) {
      CallLimit limit = entered.own.get(i);
      boolean mustRelease =
          outcome == Outcome.UNUSED || limit.most() instanceof CallLimit.Most.InFlight;
      if (mustRelease && appliesTo(limit, call)) {
        entered.statuses.get(i).leave(call, limit, outcome, nowNanos);
      }
    }
  }

  /** Returns the statistics of a policy's limits. */
  public Stream<LimitSnapshot> stats(List<CallLimit> limits) {
    return limits.stream()
        .filter(limit -> limit.at() == at)
        .map(limit -> statusOf(limit).snapshot(limit));
  }

  private State stateFor(List<CallLimit> limits) {
    State current = state;
    if (!isCurrent(current, limits)) {
      current = newState(limits, this::updateStatus);
      state = current;
    }
    return current;
  }

  private State newState(List<CallLimit> limits, Function<CallLimit, LimitStatus> status) {
    List<CallLimit> own = limits.stream().filter(limit -> limit.at() == at).toList();
    var index = new CallMatchIndex(own, CallLimit::when, CallLimit::routes);
    return new State(limits, own, own.stream().map(status).toList(), index);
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
