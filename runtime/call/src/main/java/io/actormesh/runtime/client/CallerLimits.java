package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.CallerRate;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.limit.CallLimiter;
import io.actormesh.runtime.limit.LimitedCall;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.RefusalCache;
import io.actormesh.throttle.RemoteAdmissionLevel;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The limits that a node applies to its outbound calls to one service. This class is thread-safe,
 * and admitting a call does not allocate.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallerLimits {

  private static final String IN_FLIGHT = "throttle.caller-in-flight";

  private static final String EXTERNAL_IN_FLIGHT = "external.max-in-flight";
  private static final String OVERLOAD = "overload";

  private static final String RATE = "throttle.rate";

  /** The number of calls in flight above which the default limit also bounds their size. */
  private static final int CALLS_OF_ANY_SIZE = 1024;

  private final Supplier<Throttle> throttle;
  private final Ticker ticker;
  private final List<RemoteAdmissionLevel> overloads = new CopyOnWriteArrayList<>();
  private final LimitStats overloadStats = new LimitStats(OVERLOAD);
  private final SharedLimit inFlight;
  private final RefusalCache inFlightRefusals;
  private final SharedLimit payloads;
  private final RetryShares retryShares;

  /** The retry-after hint. It is not synchronized, because a stale value is harmless. */
  private long lastLatencyNanos = TimeUnit.MILLISECONDS.toNanos(100);

  private final LimitStats inFlightStats;

  /** The adaptive throttle of an external service, or null for a mesh service. */
  private final @Nullable ExternalThrottle externalThrottle;

  private final CallerRate rate;
  private final LimitStats rateStats = new LimitStats(RATE);
  private final CallerRate byteRate;
  private final LimitStats byteStats = new LimitStats(CallerBytes.NAME);
  private final CallLimiter namedLimits;
  private final CallerQuotas quotas;

  /**
   * The sequence that generates the load shedding sublevels of calls that have no trace. It is not
   * synchronized, because lost updates are harmless.
   */
  private int sublevelSequence;

  public CallerLimits(
      Supplier<Throttle> throttle,
      CallerQuotas quotas,
      Ticker ticker,
      Consumer<LimitHolder> holders) {
    this(throttle, quotas, ticker, holders, null);
  }

  /** Creates the limits of an external service. */
  public static CallerLimits ofExternal(
      Supplier<Throttle> throttle,
      CallerQuotas quotas,
      Ticker ticker,
      Consumer<LimitHolder> holders,
      RandomGenerator random) {
    return new CallerLimits(
        throttle, quotas, ticker, holders, new ExternalThrottle(random, ticker.nowNanos()));
  }

  private CallerLimits(
      Supplier<Throttle> throttle,
      CallerQuotas quotas,
      Ticker ticker,
      Consumer<LimitHolder> holders,
      @Nullable ExternalThrottle externalThrottle) {
    this.externalThrottle = externalThrottle;
    String inFlightName = externalThrottle == null ? IN_FLIGHT : EXTERNAL_IN_FLIGHT;
    this.inFlightStats = new LimitStats(inFlightName);
    this.throttle = throttle;
    this.ticker = ticker;
    long nowNanos = ticker.nowNanos();
    this.quotas = quotas;
    inFlight =
        new SharedLimit(
            inFlightName,
            () -> throttle.get().callerInFlight(),
            () -> throttle.get().auto().has(AutoLimits.Setting.CALLER_IN_FLIGHT),
            holders);
    inFlightRefusals = new RefusalCache(Reason.IN_FLIGHT, inFlightName);
    payloads =
        new SharedLimit("memory.sent-calls", 2 * DefaultLimits.JVM.callBytes(), true, holders);
    retryShares = new RetryShares(holders);
    rate =
        new CallerRate(RATE, () -> throttle.get().rate(), () -> throttle.get().burst(), nowNanos);
    namedLimits = new CallLimiter(CallLimit.At.CALLER, nowNanos);
    byteRate = new CallerRate(CallerBytes.NAME, () -> throttle.get().byteRate(), () -> 0, nowNanos);
  }

  /**
   * Creates and registers a tracker for the overload level that one of the service's operations
   * reports.
   */
  public RemoteAdmissionLevel newOverloadTracker() {
    RemoteAdmissionLevel tracker = new RemoteAdmissionLevel();
    overloads.add(tracker);
    return tracker;
  }

  /**
   * Tries to admit a call. Returns null if the call is admitted, in which case {@link #release}
   * must be called when it completes. Otherwise returns the rejection.
   */
  public @Nullable Refused tryAcquire(Call<?> call) {
    if (externalThrottle == null || !ExternalThrottle.appliesTo(call)) {
      return acquirePolicyLimits(call);
    }
    Refused rejection =
        externalThrottle.tryAcquire(
            call, ExternalThrottle::resourceOf, call.priority, call.startedNanos);
    if (rejection == null) {
      rejection = acquirePolicyLimits(call);
      if (rejection != null) {
        externalThrottle.release(
            call,
            ExternalThrottle::resourceOf,
            Outcome.UNUSED,
            call.startedNanos,
            call.startedNanos);
      }
    }
    return rejection;
  }

  private @Nullable Refused acquirePolicyLimits(Call<?> call) {
    long now = call.startedNanos;
    RemoteAdmissionLevel overload = call.target.overload();
    // Shedding a reentrant call would waste the work of a call that the service has admitted.
    if (overload.cut(now) > 0
        && !call.given.inherited().chain().isAwaitedBy(call.target.key().service())
        && overload.tryAcquire(call, call.priority.code(), sublevel(call), now)
            instanceof Refused rejection
        && recordRejection(overloadStats, call, call.service.throttle())) {
      return rejection;
    }
    Refused byteRejection = call.bytes == null ? null : call.bytes.tryAcquire(call.priority);
    if (byteRejection != null) {
      return byteRejection;
    }
    int limit = (int) inFlight.limit();
    int ceiling = call.priority == Priority.SHEDDABLE ? ConcurrencyLimiter.forAll(limit) : limit;
    Share permit = inFlight.tryAcquire(call, 1, ceiling, now);
    if (permit == null) {
      inFlightStats.recordRejection(call.priority);
      return inFlightRefusals.of(ceiling, lastLatencyNanos);
    }
    call.permit = permit;
    // The rate limit is checked late, so that calls rejected by the limits above consume no tokens.
    Refused rejection = tryAcquireRates(call, call.service.throttle());
    if (rejection != null) {
      permit.release(1);
    }
    return rejection;
  }

  /**
   * Applies the rate limit, the named limits and the cluster-wide quotas. Returns null if they
   * admit the call, in which case {@link #releaseRates} must be called when it completes.
   */
  @Nullable Refused tryAcquireRates(LimitedCall call, Throttle settings) {
    long now = call.admittedNanos();
    PerCallerRateLimiter rateLimiter = rate.current();
    if (rateLimiter != null
        && rateLimiter.tryAcquire(call, now) instanceof Refused rejection
        && recordRejection(rateStats, call, settings)) {
      return rejection;
    }
    Refused rejection = namedLimits.enter(call, settings.limits(), settings.shadow());
    if (rejection == null) {
      rejection = quotas.tryAcquire(call, settings);
      if (rejection != null) {
        namedLimits.leave(call, settings.limits(), Outcome.UNUSED, now);
      }
    }
    if (rejection != null && rateLimiter != null) {
      rateLimiter.release(call, Outcome.UNUSED, now, now);
    }
    return rejection;
  }

  void releaseRates(LimitedCall call, Throttle settings, long nowNanos) {
    namedLimits.leave(call, settings.limits(), Outcome.SUCCESS, nowNanos);
  }

  /**
   * Returns the call's sublevel, from 0 to 127, which determines the order in which calls of the
   * same priority are shed. All calls of a trace get the same sublevel, so that all services along
   * a call chain shed the same requests.
   */
  private int sublevel(Call<?> call) {
    TraceContext trace = call.trace;
    if (trace != null) {
      return (int) ((trace.traceIdLow() * 0x9E3779B97F4A7C15L) >>> 57);
    }
    sublevelSequence += 0x9E3779B9;
    return sublevelSequence >>> 25;
  }

  /**
   * Counts a rejection and returns whether to enforce it. Rejections are not enforced in shadow
   * mode.
   */
  static boolean recordRejection(LimitStats stats, LimitedCall call, Throttle settings) {
    if (settings.shadow()) {
      stats.recordShadowRejection(call.priority());
      return false;
    }
    stats.recordRejection(call.priority());
    return true;
  }

  /** Releases the permits of an admitted call that has completed. */
  public void release(Call<?> call, long nowNanos) {
    requireNonNull(call.permit).release(1);
    if (call.argument == null) {
      lastLatencyNanos = nowNanos - call.startedNanos;
    }
    releaseRates(call, call.service.throttle(), nowNanos);
    if (externalThrottle != null && ExternalThrottle.appliesTo(call)) {
      externalThrottle.release(
          call,
          ExternalThrottle::resourceOf,
          ExternalThrottle.outcomeOf(call),
          call.startedNanos,
          nowNanos);
    }
  }

  /**
   * Returns the remaining quota of a caller under the rate limit.
   *
   * @param flow the hash that identifies the caller; see {@link CallOptions#flow}
   * @return the remaining quota, or null if the service has no rate limit
   */
  public @Nullable RemainingQuota remainingQuota(int flow, long nowNanos) {
    PerCallerRateLimiter rateLimiter = rate.current();
    return rateLimiter == null ? null : RemainingQuota.of(rateLimiter, flow, nowNanos);
  }

  /**
   * Returns the byte rate limiter for a caller or ingress client, or null if the service has no
   * byte rate limit.
   */
  public @Nullable CallerBytes byteLimiter(int flow) {
    PerCallerRateLimiter rateLimiter = byteRate.current();
    return rateLimiter == null
        ? null
        : new CallerBytes(rateLimiter, byteStats, flow, throttle.get().shadow(), ticker);
  }

  /** Returns a clause that names the largest holder of a rejection's limit, if that is shared. */
  public String holderOf(Refused rejection) {
    return rejection.limit().equals(inFlight.name())
        ? inFlight.reportRejection(ticker.nowNanos())
        : "";
  }

  /**
   * Fails a call if its encoded message, which is kept for retries, does not fit in memory. Returns
   * whether the call was failed.
   */
  public boolean rejectIfPayloadExceedsShare(Call<?> call) {
    if (inFlight.used() <= CALLS_OF_ANY_SIZE
        || !inFlight.isDefault()
        || call.tryChargePayload(payloads)) {
      return false;
    }
    inFlightStats.recordRejection(call.priority);
    call.fail(
        FailureCode.CALLER_LIMIT,
        Started.NO,
        "The requests of this node's calls to the service have reached the limit of "
            + payloads.limit()
            + " bytes"
            + payloads.reportRejection(ticker.nowNanos())
            + ".",
        Duration.ofNanos(lastLatencyNanos),
        new LimitReached(payloads.name(), payloads.limit(), false));
    return true;
  }

  public RetryShares retryShares() {
    return retryShares;
  }

  public List<QuotaSnapshot> quotaStats() {
    return quotas.quotaStats();
  }

  /** Returns the statistics of the limits that only an external service has. */
  public List<LimitSnapshot> externalStats() {
    return externalThrottle == null
        ? List.of()
        : List.of(inFlightSnapshot(), externalThrottle.snapshot());
  }

  private LimitSnapshot inFlightSnapshot() {
    return inFlightStats.snapshot(inFlight.limit(), inFlight.used());
  }

  List<LimitSnapshot> limitStats(long nowNanos) {
    int cut = overloads.stream().mapToInt(each -> each.cut(nowNanos)).max().orElse(0);
    Throttle settings = throttle.get();
    return Stream.of(
            externalThrottle == null
                ? Stream.of(overloadStats.snapshot(cut, 0), inFlightSnapshot())
                : Stream.<LimitSnapshot>empty(),
            Stream.of(
                rateStats.snapshot(settings.rate(), 0), byteStats.snapshot(settings.byteRate(), 0)),
            namedLimits.stats(settings.limits()),
            quotas.limitStats())
        .flatMap(each -> each)
        .toList();
  }
}
