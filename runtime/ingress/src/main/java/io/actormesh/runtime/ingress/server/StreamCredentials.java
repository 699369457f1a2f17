package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.StreamGuard;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the streams whose credentials have expired or been revoked. One timer serves all streams,
 * and runs only while there are any. Each sweep compares expiration times. A stream is authorized
 * again only in its first sweep, after the keys or rules have changed, and periodically if the
 * application has an authenticator. Thread-safe.
 */
final class StreamCredentials implements StreamGuard {

  private static final Logger LOG = LoggerFactory.getLogger(StreamCredentials.class);
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);
  private static final long APPLICATION_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  /** The limit that leaves most threads of the application's authenticator to new requests. */
  private static final int MAX_APPLICATION_CALLS = 8;

  /**
   * The current way to authorize a stream.
   *
   * @param version a value that changes when the keys or the access rules change
   * @param hasApplication whether the application has an authenticator
   * @param denial see {@link RequestAuthorizer#recheck}
   */
  record Check(
      Object version,
      boolean hasApplication,
      BiFunction<RequestExchange, Boolean, CompletionStage<Optional<ProblemDetails>>> denial) {}

  private static final class Watch {
    final RequestExchange exchange;
    final OpenStream.AbortHandler handler;
    @Nullable Object checkedVersion;
    volatile long applicationCalledNanos;
    volatile boolean awaitsApplication;

    Watch(RequestExchange exchange, OpenStream.AbortHandler handler) {
      this.exchange = exchange;
      this.handler = handler;
    }
  }

  private final Supplier<@Nullable Check> checks;
  private final InstantSource clock;
  private final Timers timers;
  private final Executor executor;
  private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  // Guarded by this.
  private final Queue<Watch> applicationQueue = new ArrayDeque<>();
  private int applicationCalls;

  /**
   * Creates a guard.
   *
   * @param checks supplies the current check, or null if the ingress has no access control
   * @param executor runs the sweeps, which may verify many signatures
   */
  StreamCredentials(
      Supplier<@Nullable Check> checks, InstantSource clock, Timers timers, Executor executor) {
    this.checks = checks;
    this.clock = clock;
    this.timers = timers;
    this.executor = executor;
  }

  @Override
  public Runnable watch(RequestExchange exchange, OpenStream.AbortHandler handler) {
    Watch watch = new Watch(exchange, handler);
    watch.applicationCalledNanos = timers.nowNanos();
    watches.add(watch);
    scheduleSweep();
    return () -> watches.remove(watch);
  }

  private void scheduleSweep() {
    if (!watches.isEmpty() && scheduled.compareAndSet(false, true)) {
      timers.delayedExecutor(SWEEP_INTERVAL, executor).execute(this::sweep);
    }
  }

  private void sweep() {
    try {
      Check check = checks.get();
      if (check != null) {
        long nowMillis = clock.millis();
        long nowNanos = timers.nowNanos();
        watches.forEach(watch -> inspect(watch, check, nowMillis, nowNanos));
        callApplication();
      }
    } finally {
      scheduled.set(false);
      scheduleSweep();
    }
  }

  private void inspect(Watch watch, Check check, long nowMillis, long nowNanos) {
    if (nowMillis >= watch.exchange.expiresAtMillis) {
      end(watch, RequestAuthorizer.problem(CredentialRejection.EXPIRED));
      return;
    }
    // The first sweep detects a change between the request's authorization and its registration.
    if (!check.version().equals(watch.checkedVersion)) {
      watch.checkedVersion = check.version();
      var unused = recheck(watch, check, false);
    }
    if (check.hasApplication()
        && watch.exchange.caller != null
        && !watch.awaitsApplication
        && nowNanos - watch.applicationCalledNanos >= APPLICATION_INTERVAL_NANOS) {
      watch.awaitsApplication = true;
      synchronized (this) {
        applicationQueue.add(watch);
      }
    }
  }

  private void callApplication() {
    Check check = checks.get();
    Watch next;
    while (check != null && (next = nextForApplication()) != null) {
      Watch watch = next;
      var unused =
          recheck(watch, check, true).thenRunAsync(() -> onApplicationResult(watch), executor);
    }
  }

  private synchronized @Nullable Watch nextForApplication() {
    while (applicationCalls < MAX_APPLICATION_CALLS && !applicationQueue.isEmpty()) {
      Watch watch = applicationQueue.remove();
      if (watches.contains(watch)) {
        applicationCalls++;
        return watch;
      }
    }
    return null;
  }

  private void onApplicationResult(Watch watch) {
    watch.applicationCalledNanos = timers.nowNanos();
    watch.awaitsApplication = false;
    synchronized (this) {
      applicationCalls--;
    }
    callApplication();
  }

  /** Authorizes a stream again, and ends it if it is denied. The stage never fails. */
  private CompletionStage<?> recheck(Watch watch, Check check, boolean callApplication) {
    return CompletableFuture.completedFuture(watch.exchange)
        .thenCompose(exchange -> check.denial().apply(exchange, callApplication))
        .thenAccept(denial -> denial.ifPresent(problem -> end(watch, problem)))
        .exceptionally(
            failure -> {
              LOG.warn(
                  "Failed to check the credentials of the stream of request {}",
                  watch.exchange.head.requestId(),
                  failure);
              return null;
            });
  }

  private void end(Watch watch, ProblemDetails denial) {
    if (!watches.remove(watch)) {
      return;
    }
    String advice =
        denial.code() == FailureCode.FORBIDDEN
            ? " The stream was closed. Reconnect with credentials that have access."
            : " The stream was closed. Obtain new credentials and reconnect.";
    ProblemDetails problem = denial.withDetail(denial.detail() + advice).afterCall();
    if (watch.exchange.record != null) {
      watch.exchange.record.onFailure(problem);
    }
    boolean expired = denial.code() == FailureCode.EXPIRED_CREDENTIALS;
    watch.handler.abort(
        new OpenStream.Abort(expired ? StreamEnd.EXPIRED : StreamEnd.REVOKED, problem));
  }
}
