package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.StallTimer;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The timers of a proxied request that has a streamed body. Used on the client's event loop. */
final class StreamTimeouts {

  private static final long MAX_CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The time for which a gRPC call can be open between messages before it counts as a subscription.
   */
  private static final long SUBSCRIPTION_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ProxyRoute route;
  private final Duration idleTimeout;
  private final EventExecutor loop;
  private final OpenStream stream;
  private final @Nullable ProxyRequestBody request;
  private final BiConsumer<StreamEnd, ProblemDetails> abort;
  private final StallTimer stallTimer;
  private final List<ScheduledFuture<?>> timers = new ArrayList<>(3);
  private @Nullable ResponseRelay response;
  private long lastProgressNanos;

  /** Starts checking for a stream that makes no progress. */
  StreamTimeouts(
      ProxyRoute route,
      String operation,
      EventExecutor loop,
      OpenStream stream,
      @Nullable ProxyRequestBody request,
      BiConsumer<StreamEnd, ProblemDetails> abort) {
    this.route = route;
    this.idleTimeout = route.idleTimeout(operation);
    this.loop = loop;
    this.stream = stream;
    this.request = request;
    this.abort = abort;
    this.lastProgressNanos = route.ticker.nowNanos();
    // The periodic check also polls the stall timer, which therefore needs no task.
    this.stallTimer = route.ingress.stream().newStallTimer(route.ticker, delayNanos -> {});
    long interval =
        Stream.of(
                route.ingress.stream().writeTimeout(),
                route.ingress.requests().bodyTimeout(),
                idleTimeout)
            .mapToLong(Duration::toNanos)
            .reduce(MAX_CHECK_INTERVAL_NANOS, Math::min);
    timers.add(loop.scheduleWithFixedDelay(this::check, interval, interval, TimeUnit.NANOSECONDS));
  }

  void onRequestChunk() {
    lastProgressNanos = route.ticker.nowNanos();
  }

  void onResponse(ResponseRelay relay) {
    response = relay;
    onResponseChunk(0);
  }

  void onResponseChunk(int bytes) {
    lastProgressNanos = route.ticker.nowNanos();
    stallTimer.onWrite(bytes);
  }

  /** Fails the request after the delay, if the condition still holds then. */
  void addDeadline(Duration delay, Duration deadline, BooleanSupplier pending) {
    Runnable expire =
        () -> {
          if (pending.getAsBoolean()) {
            abort.accept(
                StreamEnd.FAILED,
                ProxyProblems.timeout(
                    FailureCode.DEADLINE,
                    "The service did not complete the call",
                    "deadline",
                    deadline));
          }
        };
    timers.add(loop.schedule(expire, delay.toNanos(), TimeUnit.NANOSECONDS));
  }

  private void check() {
    long now = route.ticker.nowNanos();
    if (response != null && response.isWaitingForClient()) {
      lastProgressNanos = now;
      checkReader();
    } else {
      checkQuiet(now - lastProgressNanos);
    }
    if (route.settings.grpc() && isStreamingCall(now - lastProgressNanos > SUBSCRIPTION_NANOS)) {
      stream.markEndless();
    }
  }

  private void checkReader() {
    StreamSettings settings = route.ingress.stream();
    if ((!route.settings.grpc() || settings.hasFixedWriteTimeout())
        && stallTimer.hasStalled(/* blocked= */ true)) {
      abort.accept(
          StreamEnd.STALLED,
          ProxyProblems.timeout(
              FailureCode.CALLER_LOST,
              "The client read no data",
              "ingress.stream.write-timeout",
              settings.writeTimeout()));
    }
  }

  /** Limits a pause in either body. The wait for the response headers has its own deadline. */
  private void checkQuiet(long quietNanos) {
    boolean grpc = route.settings.grpc();
    boolean hasOwnTimeout = route.settings.idleTimeout().isPresent();
    boolean awaitingUpload =
        !grpc && response == null && request != null && request.isWaitingForClient();
    boolean awaitingService =
        (request != null && request.isWaitingForService())
            || (response != null && (!grpc || hasOwnTimeout));
    Duration bodyTimeout = route.ingress.requests().bodyTimeout();
    if (awaitingUpload && quietNanos > bodyTimeout.toNanos()) {
      abort.accept(
          StreamEnd.INVALID,
          ProxyProblems.timeout(
              FailureCode.BODY_TIMEOUT,
              "The client sent no data",
              "ingress.body-timeout",
              bodyTimeout));
    } else if (awaitingService && quietNanos > idleTimeout.toNanos()) {
      abort.accept(
          StreamEnd.FAILED,
          ProxyProblems.timeout(
              FailureCode.DEADLINE,
              "The service transferred no data",
              hasOwnTimeout ? "ingress.proxy.idle-timeout" : "ingress.idle-timeout",
              idleTimeout));
    }
  }

  /**
   * Returns whether a gRPC call has a second message, or stays open for one, in either direction.
   */
  private boolean isStreamingCall(boolean quiet) {
    return (request != null
            && (request.firstMessage().isFollowed()
                || (quiet && !request.isEnded() && !request.firstMessage().isPartial())))
        || (response != null
            && (response.firstMessage().isFollowed()
                || (quiet && response.firstMessage().isComplete())));
  }

  void cancel() {
    timers.forEach(timer -> timer.cancel(false));
  }
}
