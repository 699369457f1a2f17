package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.throttle.ClientThrottle;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Adaptive client-side throttling for an external service. Such a service reports no overload
 * level, so the level is inferred from its rejections and timeouts. Only the calls of resources
 * that are failing themselves are rejected, so that one failing path does not affect the others.
 * Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ExternalThrottle {

  /** The name of the limit in metrics and failures. */
  public static final String NAME = "external.overload";

  private final ClientThrottle throttle;
  private final FailingResources resources = new FailingResources();
  private final LimitStats stats = new LimitStats(NAME);

  ExternalThrottle(RandomGenerator random, long nowNanos) {
    throttle = new ClientThrottle(NAME, ClientThrottle.Settings.DEFAULT, random, nowNanos);
  }

  static boolean appliesTo(Call<?> call) {
    return call.target.protocol().infersOverload(call);
  }

  /** Returns null if the call is admitted, in which case {@link #release} must follow. */
  <C> @Nullable Refused tryAcquire(
      C call, ToIntFunction<C> resourceOf, Priority priority, long nowNanos) {
    if (throttle.tryAcquire(Work.ONE, nowNanos) instanceof Refused rejection) {
      if (resources.isFailing(resourceOf.applyAsInt(call))) {
        stats.recordRejection(priority);
        return rejection;
      }
      throttle.admitAnyway(Work.ONE, nowNanos);
    }
    return null;
  }

  <C> void release(
      C call, ToIntFunction<C> resourceOf, Outcome outcome, long startedNanos, long nowNanos) {
    throttle.release(Work.ONE, outcome, startedNanos, nowNanos);
    if (outcome == Outcome.DROPPED || (outcome == Outcome.SUCCESS && resources.isTracking())) {
      resources.record(resourceOf.applyAsInt(call), outcome == Outcome.DROPPED, nowNanos);
    }
  }

  static int resourceOf(Call<?> call) {
    return call.target.protocol().resourceOf(call);
  }

  static Outcome outcomeOf(Call<?> call) {
    MeshFailure failure = requireNonNull(call.outcome()).failure();
    return outcomeOf(
        failure == null ? null : failure.code(), call.target.protocol().wasOverloaded(call));
  }

  /**
   * Classifies a completed call.
   *
   * @param code the failure code, or null if the call succeeded
   * @param overloaded whether the latest response showed that the service is overloaded
   */
  static Outcome outcomeOf(@Nullable FailureCode code, boolean overloaded) {
    if (code == null || code == FailureCode.SERVICE_FAILED) {
      return overloaded ? Outcome.DROPPED : Outcome.SUCCESS;
    }
    return switch (code) {
      case DEADLINE, ENDPOINT_LOST -> Outcome.DROPPED;
      case REPLY_TOO_LARGE -> Outcome.SUCCESS;
      // Other failures, such as a refused connection, do not indicate overload.
      default -> Outcome.UNUSED;
    };
  }

  LimitSnapshot snapshot() {
    return stats.snapshot(throttle.limit(), 0);
  }
}
