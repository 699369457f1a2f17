package io.actormesh.runtime.limit;

import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.policy.CallLimit.Most;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.PerCallerConcurrencyLimiter;
import io.actormesh.throttle.PerCallerLimiter;
import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import io.actormesh.throttle.Work;
import org.jspecify.annotations.Nullable;

/**
 * The configured maximum and the current usage of one limit. The maximum can change while calls are
 * in flight. Thread-safe.
 */
final class LimitStatus {

  private final Limiter limiter;
  private final LimitStats stats;
  private volatile Most maximum;

  LimitStatus(CallLimit limit, long nowNanos) {
    maximum = limit.most();
    stats = new LimitStats(limit.path());
    limiter = createLimiter(limit, nowNanos);
  }

  /** The identity of a limit. Limits with equal IDs share their usage across policy changes. */
  record Id(String name, boolean rate, boolean keyed) {

    static Id of(CallLimit limit) {
      return new Id(limit.name(), limit.most() instanceof Most.Calls, limit.key().isPresent());
    }
  }

  private Limiter createLimiter(CallLimit limit, long nowNanos) {
    boolean keyed = limit.key().isPresent();
    if (limit.most() instanceof Most.Calls) {
      return keyed
          ? new PerCallerRateLimiter(limit.path(), this::rate, nowNanos)
          : new RateLimiter(limit.path(), this::rate, nowNanos);
    }
    return keyed
        ? new PerCallerConcurrencyLimiter(limit.path(), this::inFlight)
        : new ConcurrencyLimiter(limit.path(), new FixedLimit(this::inFlight));
  }

  private Rate rate() {
    return ((Most.Calls) maximum).rate();
  }

  private int inFlight() {
    return ((Most.InFlight) maximum).calls();
  }

  /** Replaces the maximum with that of the given limit, which must have the same {@link Id}. */
  void update(CallLimit limit) {
    maximum = limit.most();
  }

  @Nullable Refused enter(LimitedCall call, CallLimit limit, boolean shadow) {
    long now = call.admittedNanos();
    int key = key(call, limit);
    Decision decision =
        limiter instanceof PerCallerLimiter perCaller
            ? perCaller.tryAcquire(key, 1, now)
            : limiter.tryAcquire(Work.ONE, now);
    if (!(decision instanceof Refused rejection)) {
      return null;
    }
    if (!shadow && !limit.shadow()) {
      stats.recordRejection(call.priority());
      return rejection;
    }
    stats.recordShadowRejection(call.priority());
    if (limiter instanceof PerCallerLimiter perCaller) {
      perCaller.admitAnyway(key, now);
    } else {
      limiter.admitAnyway(Work.ONE, now);
    }
    return null;
  }

  void leave(LimitedCall call, CallLimit limit, Outcome outcome, long nowNanos) {
    if (limit.shadow() && limit.most() instanceof Most.Calls) {
      // A rate limit in shadow mode takes no permit from the calls that it would reject, so this
      // call may have no permit to release.
      return;
    }
    if (limiter instanceof PerCallerLimiter perCaller) {
      perCaller.release(key(call, limit), 1, outcome, call.admittedNanos(), nowNanos);
    } else {
      limiter.release(Work.ONE, outcome, call.admittedNanos(), nowNanos);
    }
  }

  private static int key(LimitedCall call, CallLimit limit) {
    return limit.key().isEmpty() ? 0 : limit.key().get().of(call, call.flow());
  }

  LimitSnapshot snapshot(CallLimit limit) {
    long value =
        limit.most() instanceof Most.Calls calls ? calls.rate().permits() : limiter.limit();
    return stats.snapshot(value, limiter.inFlight());
  }
}
