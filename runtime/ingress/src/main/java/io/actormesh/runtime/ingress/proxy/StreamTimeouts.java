package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** The timers of a proxied request that has a streamed body. Used on the client's event loop. */
final class StreamTimeouts {

  private static final long MAX_CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ProxyRoute route;
  private final EventExecutor loop;
  private final BiConsumer<StreamEnd, ProblemDetails> abort;
  private final List<ScheduledFuture<?>> timers = new ArrayList<>(3);
  private long lastProgressNanos;
  private long lastResponseChunkNanos;

  StreamTimeouts(
      ProxyRoute route, EventExecutor loop, BiConsumer<StreamEnd, ProblemDetails> abort) {
    this.route = route;
    this.loop = loop;
    this.abort = abort;
    onResponseChunk();
  }

  void onRequestChunk() {
    lastProgressNanos = route.ticker.nowNanos();
  }

  void onResponseChunk() {
    lastProgressNanos = route.ticker.nowNanos();
    lastResponseChunkNanos = lastProgressNanos;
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

  /**
   * Starts checking for a stream that makes no progress. A gRPC stream may be quiet for any time,
   * unless the service blocks its request body.
   *
   * @param awaitingUpload whether the service waits for the client to send more of the request
   * @param awaitingService whether the service has not accepted the previous request chunk
   * @param awaitingReader whether the client has not accepted the previous response chunk
   */
  void watch(
      BooleanSupplier awaitingUpload,
      BooleanSupplier awaitingService,
      BooleanSupplier awaitingReader) {
    Duration write = route.ingress.stream().writeTimeout();
    Duration body = route.ingress.requests().bodyTimeout();
    Duration idle = route.ingress.connections().idleTimeout();
    Runnable check =
        () -> {
          long now = route.ticker.nowNanos();
          boolean mayBeQuiet = route.settings.grpc() && !awaitingService.getAsBoolean();
          long quietNanos = mayBeQuiet ? 0 : now - lastProgressNanos;
          if (awaitingReader.getAsBoolean() && now - lastResponseChunkNanos > write.toNanos()) {
            abort.accept(
                StreamEnd.STALLED,
                ProxyProblems.timeout(
                    FailureCode.CALLER_LOST,
                    "The client read no data",
                    "ingress.stream.write-timeout",
                    write));
          } else if (awaitingUpload.getAsBoolean() && quietNanos > body.toNanos()) {
            abort.accept(
                StreamEnd.INVALID,
                ProxyProblems.timeout(
                    FailureCode.BODY_TIMEOUT,
                    "The client sent no data",
                    "ingress.body-timeout",
                    body));
          } else if (quietNanos > idle.toNanos()) {
            abort.accept(
                StreamEnd.FAILED,
                ProxyProblems.timeout(
                    FailureCode.DEADLINE,
                    "The service transferred no data",
                    "ingress.idle-timeout",
                    idle));
          }
        };
    long interval = Math.min(MAX_CHECK_INTERVAL_NANOS, Math.min(write.toNanos(), body.toNanos()));
    timers.add(loop.scheduleWithFixedDelay(check, interval, interval, TimeUnit.NANOSECONDS));
  }

  void cancel() {
    timers.forEach(timer -> timer.cancel(false));
  }
}
