package io.actormesh.runtime.client;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.http.Exchange;
import io.actormesh.runtime.link.http.ResponseHandler;
import io.actormesh.runtime.link.http.ResponseStream;
import io.actormesh.runtime.link.http.StreamedBody;
import io.actormesh.runtime.link.http.Upstream;
import io.actormesh.runtime.link.http.UpstreamFailure;
import io.actormesh.runtime.link.http.UpstreamRequest;
import io.actormesh.runtime.link.http.UpstreamResponse;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP exchange of one attempt. Enforces the deadline and reports the result to the attempt.
 */
final class ExternalAttempt implements ResponseHandler {

  private static final long MAX_GRPC_TIMEOUT_MILLIS = 99_999_999;

  private final CallAttempt<?> attempt;
  private final Call<?> call;
  private final ExternalExchange exchange;
  private final Ticker ticker;
  private volatile @Nullable Exchange inFlight;
  private volatile @Nullable ScheduledFuture<?> timer;
  private volatile boolean cancelled;
  private volatile boolean timedOut;
  private boolean limitedByAttemptTimeout;

  ExternalAttempt(CallAttempt<?> attempt, ExternalExchange exchange, Ticker ticker) {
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
    Duration attemptTimeout = exchange.request().attemptTimeout();
    if (attemptTimeout != null && attemptTimeout.compareTo(Duration.ofNanos(remainingNanos)) < 0) {
      limitedByAttemptTimeout = true;
      remainingNanos = attemptTimeout.toNanos();
    }
    UpstreamRequest prepared = prepare(request, remainingNanos);
    EventLoop current = loops.current();
    try {
      timer =
          (current == null ? loops.next() : current)
              .schedule(this::onTimeout, remainingNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      failAsStopped();
      return;
    }
    Exchange started = upstream.send(prepared, this);
    inFlight = started;
    if (cancelled) {
      started.cancel();
    }
  }

  private UpstreamRequest prepare(UpstreamRequest request, long remainingNanos) {
    StreamedBody stream = request.stream();
    boolean collect = exchange.isMirrored() && request.aggregateLimit() < 0;
    return new UpstreamRequest(
        request.method(),
        request.target(),
        headers(request.headers(), remainingNanos),
        request.body(),
        stream == null ? null : exchange.track(stream),
        call.policy.idempotent() && call.policy.maxAttempts() > 1,
        collect ? call.service.maxPayload() : request.aggregateLimit());
  }

  private HttpHeaders headers(HttpHeaders original, long remainingNanos) {
    TraceContext trace = attempt.trace();
    boolean grpcTimeout = exchange.request().grpcTimeout();
    if (trace == null && !grpcTimeout && !exchange.isMirrored()) {
      return original;
    }
    HttpHeaders headers = original.copy();
    if (trace != null) {
      headers.set("traceparent", trace.traceparent());
      if (!trace.state().isEmpty()) {
        headers.set("tracestate", trace.state());
      }
    }
    if (grpcTimeout) {
      // The timeout is rounded up, so that this node's timer expires before the server's.
      long millis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(remainingNanos)) + 1;
      headers.set("grpc-timeout", Math.min(millis, MAX_GRPC_TIMEOUT_MILLIS) + "m");
    }
    String mirrorGroup = exchange.isMirrored() ? call.baggage.get(MirrorRule.HEADER) : null;
    if (mirrorGroup != null) {
      headers.set(MirrorRule.HEADER, mirrorGroup);
    }
    return headers;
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

  @Override
  public void onResponse(UpstreamResponse response) {
    cancelTimer();
    exchange.recordResponse(response);
    AttemptFailure fault = ExternalFailures.of(response);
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
    if (timedOut && limitedByAttemptTimeout) {
      attempt.fail(ExternalFailures.lost("No response was received within the request's timeout."));
    } else if (timedOut || call.deadlineNanos - ticker.nowNanos() <= 0) {
      String message =
          sent
              ? "No response was received before the deadline."
              : "The deadline expired before the request was sent.";
      attempt.fail(AttemptFailure.of(LinkFailure.DEADLINE, sent, message, null));
    } else {
      attempt.fail(convert(failure));
    }
  }

  private AttemptFailure convert(UpstreamFailure failure) {
    return ExternalFailures.of(
        failure,
        exchange.request().http().aggregateLimit(),
        call.history.started(Started.NO) != Started.NO);
  }

  private void cancelTimer() {
    ScheduledFuture<?> pending = timer;
    if (pending != null) {
      var unused = pending.cancel(false);
    }
  }
}
