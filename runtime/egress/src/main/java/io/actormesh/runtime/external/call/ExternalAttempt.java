package io.actormesh.runtime.external.call;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointState;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.AttemptFailure;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.Upstream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LinkLoops;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP exchange of one attempt. Enforces the deadline and reports the result to the attempt.
 */
final class ExternalAttempt implements ResponseHandler {

  /**
   * The wait after which a cancellation counts as a timeout, if the endpoint has answered no other
   * request either. Most HTTP clients cancel instead of sending their deadline.
   */
  private static final long CLIENT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final CallAttempt<?> attempt;
  private final Call<?> call;
  private final ExternalExchange exchange;
  private final Ticker ticker;

  /** The time of the endpoint's latest response to any request. */
  private final AtomicLong lastResponseNanos;

  private volatile @Nullable Exchange inFlight;
  private volatile @Nullable ScheduledFuture<?> timer;
  private volatile boolean cancelled;
  private volatile boolean timedOut;
  private @Nullable EventLoop timerLoop;
  private boolean limitedByAttemptTimeout;

  ExternalAttempt(
      CallAttempt<?> attempt,
      ExternalExchange exchange,
      Ticker ticker,
      AtomicLong lastResponseNanos) {
    this.lastResponseNanos = lastResponseNanos;
    this.attempt = attempt;
    this.call = attempt.call();
    this.exchange = exchange;
    this.ticker = ticker;
  }

  void recreateAndSend(Supplier<UpstreamRequest> recreate, Upstream upstream, LinkLoops loops) {
    UpstreamRequest request;
    try {
      request = recreate.get();
    } catch (RuntimeException e) {
      String message = "Failed to build the HTTP request: " + e + ".";
      attempt.fail(AttemptFailure.of(FailureCode.NOT_SERIALIZABLE, message));
      return;
    }
    send(request, upstream, loops);
  }

  void send(UpstreamRequest request, Upstream upstream, LinkLoops loops) {
    long remainingNanos = call.deadlineNanos - ticker.nowNanos();
    // A retry may have waited for the callback executor, or for the code that recreates it.
    if (cancelled || call.isCompleted()) {
      attempt.fail(ExternalFailures.cancelledBeforeSend());
      return;
    }
    if (remainingNanos <= 0) {
      attempt.fail(ExternalFailures.deadlineExpired(false));
      return;
    }
    Duration attemptTimeout = exchange.request().attemptTimeout();
    if (attemptTimeout != null && attemptTimeout.compareTo(Duration.ofNanos(remainingNanos)) < 0) {
      limitedByAttemptTimeout = true;
      remainingNanos = attemptTimeout.toNanos();
    }
    UpstreamRequest prepared =
        ExternalAttemptRequests.prepare(attempt, exchange, request, remainingNanos);
    ExternalSpans.onRequest(attempt.span(), exchange.request(), upstream.settings());
    EventLoop current = loops.current();
    try {
      startTimer(current == null ? loops.next() : current, remainingNanos);
    } catch (RejectedExecutionException stopped) {
      failAsStopped();
      return;
    }
    if (prepared.stream() != null && !prepared.isUpgrade()) {
      prepared.stream().reportTo(attempt.startUpload());
    }
    Exchange started = upstream.send(prepared, this);
    inFlight = started;
    if (cancelled) {
      started.cancel();
    }
  }

  private void startTimer(EventLoop loop, long delayNanos) {
    timerLoop = loop;
    timer = loop.schedule(this::onTimeout, delayNanos, TimeUnit.NANOSECONDS);
  }

  void failAsStopped() {
    attempt.fail(AttemptFailure.of(FailureCode.NO_ROUTE, "This node has stopped."));
  }

  private void onTimeout() {
    timedOut = true;
    cancel();
  }

  void cancel() {
    cancelled = true;
    Exchange current = inFlight;
    if (current != null) {
      current.cancel();
    }
  }

  /**
   * Gives up a slow connection if the call can continue at another endpoint. The last attempt waits
   * for the connect timeout, so that a call to distant endpoints does not leave each in turn.
   */
  @Override
  public boolean tryFailOver() {
    if (call.given.followsAnother()
        || call.history.attempts() >= call.policy.maxAttempts()
        || call.target.route().endpoints().endpoints().stream().noneMatch(this::isAlternative)) {
      return false;
    }
    // The endpoint may only be distant, so the call can return to it if the other one fails.
    call.history.countReroute();
    return true;
  }

  private boolean isAlternative(Endpoint other) {
    return !other.id().equals(attempt.endpoint().id())
        && other.info().state() != EndpointState.UNAVAILABLE
        && other.link() instanceof ExternalLink link
        && link.isReachable();
  }

  /** Replaces the attempt timeout with the call's deadline, which alone limits the body. */
  @Override
  public void onHead() {
    lastResponseNanos.lazySet(ticker.nowNanos());
    ScheduledFuture<?> pending = timer;
    EventLoop loop = timerLoop;
    // The timer cannot be canceled once it has fired, and the attempt then fails as timed out.
    if (limitedByAttemptTimeout && pending != null && loop != null && pending.cancel(false)) {
      limitedByAttemptTimeout = false;
      try {
        startTimer(loop, call.deadlineNanos - ticker.nowNanos());
      } catch (RejectedExecutionException stopped) {
        // The node is stopping and closes its connections, which fails this exchange.
      }
    }
  }

  @Override
  public void onResponse(UpstreamResponse response) {
    cancelTimer();
    exchange.recordResponse(response);
    ExternalSpans.onResponse(attempt.span(), response);
    AttemptFailure fault =
        ExternalFailures.of(
            response, Duration.ofNanos(Math.max(0, call.deadlineNanos - ticker.nowNanos())));
    if (fault != null) {
      exchange.holdErrorResponse(response);
      attempt.fail(fault);
      if (cancelled) {
        exchange.discardErrorResponse();
      }
      return;
    }
    ResponseStream stream = response.stream();
    if (stream == null) {
      attempt.recordResult(null, response.body().size());
    } else {
      // The result is recorded at the end of the body, because a gRPC status is in the trailers.
      // The latency is the time until the headers, so that a long stream does not count as slow.
      long latencyNanos = ticker.nowNanos() - attempt.startedNanos();
      stream.whenEnded(
          failure ->
              attempt.recordResult(
                  failure == null
                      ? ExternalFailures.ofTrailers(stream.trailers())
                      : streamFault(failure),
                  0,
                  latencyNanos,
                  ticker.nowNanos()));
    }
    if (!call.succeed(response)) {
      ExternalExchange.discard(response);
    }
  }

  private @Nullable AttemptFailure streamFault(UpstreamFailure failure) {
    // A reader may stop at any time, which is not a failure of the call or of the endpoint.
    return failure.kind() == UpstreamFailure.Kind.CANCELLED ? null : convert(failure);
  }

  @Override
  public void onFailure(UpstreamFailure failure) {
    cancelTimer();
    boolean sent = failure.mayHaveStarted();
    long started = attempt.startedNanos();
    if (cancelled
        && sent
        && ticker.nowNanos() - started >= CLIENT_TIMEOUT_NANOS
        && lastResponseNanos.get() - started < 0) {
      attempt.markUnanswered();
    }
    if (timedOut && limitedByAttemptTimeout) {
      attempt.fail(ExternalFailures.attemptTimedOut(sent, startedBefore()));
    } else if (timedOut || call.deadlineNanos - ticker.nowNanos() <= 0) {
      attempt.fail(ExternalFailures.deadlineExpired(sent));
    } else {
      attempt.fail(convert(failure));
    }
  }

  private AttemptFailure convert(UpstreamFailure failure) {
    return ExternalFailures.of(
        failure, exchange.request().http().aggregateLimit(), startedBefore());
  }

  private boolean startedBefore() {
    return call.history.started(Started.NO) != Started.NO;
  }

  private void cancelTimer() {
    ScheduledFuture<?> pending = timer;
    if (pending != null) {
      var unused = pending.cancel(false);
    }
  }
}
