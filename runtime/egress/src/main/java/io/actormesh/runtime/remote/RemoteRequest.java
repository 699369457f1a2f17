package io.actormesh.runtime.remote;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.OutboundCall;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One attempt of a call without streams. Its state is confined to its event loop. */
final class RemoteRequest implements RemoteAttempt, ResponseHandler {

  /**
   * The time for which a request stays open after its deadline. The remote cluster responds at its
   * own deadline, which avoids a stream reset for every call that times out.
   */
  private static final long RESET_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private final RemoteIngress ingress;
  private final RemoteEnvironment environment;
  private final Runnable onFinished;

  private final OutboundCall call;
  private final RemoteOutcome outcome;
  private final EventLoop loop;
  private @Nullable Exchange exchange;
  private @Nullable Future<?> timer;
  private boolean done;

  RemoteRequest(
      OutboundCall call,
      EventLoop loop,
      RemoteIngress ingress,
      RemoteEnvironment environment,
      Runnable onFinished) {
    this.ingress = ingress;
    this.environment = environment;
    this.onFinished = onFinished;
    this.call = call;
    this.outcome = new RemoteOutcome(call, ingress, environment.policies());
    this.loop = loop;
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public void send(ByteBuf payload) {
    long now = environment.ticker().nowNanos();
    try {
      if (done || call.deadlineNanos() - now <= 0) {
        finish();
        outcome.failAtDeadline(false);
        return;
      }
      UpstreamRequest request = request(ClusterCall.of(call, now).encode(payload));
      timer = loop.schedule(this::onDeadline, call.deadlineNanos() - now, TimeUnit.NANOSECONDS);
      exchange = ingress.upstream().send(request, this);
    } catch (IllegalArgumentException e) {
      finish();
      outcome.failInvalid(e);
    } finally {
      payload.release();
    }
  }

  private UpstreamRequest request(byte[] body) {
    return new UpstreamRequest(
        "POST",
        ClusterProtocol.CALL_PATH,
        headers(call),
        ByteString.fromArrayUnsafe(body),
        null,
        false,
        Math.max(RemoteProblems.MAX_BYTES, outcome.maxPayload()));
  }

  static HttpHeaders headers(OutboundCall call) {
    HttpHeaders headers = new DefaultHttpHeaders().set("content-type", "application/octet-stream");
    TraceContext trace = call.trace();
    if (trace != null) {
      headers.set("traceparent", trace.traceparent());
    }
    return headers;
  }

  private void onDeadline() {
    timer = loop.schedule(this::reset, RESET_DELAY_NANOS, TimeUnit.NANOSECONDS);
    outcome.failAtDeadline(true);
  }

  @Override
  public void recall() {
    if (!done) {
      finish();
      outcome.failCanceled();
      reset();
    }
  }

  @Override
  public void abort(LinkFailure failure, String detail) {
    if (!done) {
      finish();
      outcome.fail(failure, exchange != null, detail);
      reset();
    }
  }

  private void reset() {
    if (exchange != null) {
      exchange.cancel();
    }
  }

  private void finish() {
    done = true;
    onFinished.run();
    if (timer != null) {
      timer.cancel(false);
    }
  }

  @Override
  public void onResponse(UpstreamResponse response) {
    finish();
    if (response.status() != 200 || !response.headers().contains(ClusterProtocol.VERSION_HEADER)) {
      outcome.fail(RemoteProblems.read(response));
    } else {
      outcome.reply(response.body().toArrayUnsafe());
    }
  }

  @Override
  public void onFailure(UpstreamFailure failure) {
    finish();
    outcome.fail(failure);
  }
}
