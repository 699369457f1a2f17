package io.actormesh.runtime.remote;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.RemoteCompletion;
import io.actormesh.runtime.link.RemoteFailure;
import io.actormesh.runtime.link.http.Exchange;
import io.actormesh.runtime.link.http.ResponseHandler;
import io.actormesh.runtime.link.http.UpstreamFailure;
import io.actormesh.runtime.link.http.UpstreamRequest;
import io.actormesh.runtime.link.http.UpstreamResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One attempt of a call to another cluster. Its state is confined to its event loop. */
final class RemoteRequest implements ResponseHandler {

  /** The maximum size of a failure's problem details, which {@code max-payload} does not limit. */
  private static final int MAX_PROBLEM_BYTES = 64 * 1024;

  /**
   * The time for which a request stays open after its deadline. The remote cluster responds at its
   * own deadline, which avoids a stream reset for every call that times out.
   */
  private static final long RESET_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private final RemoteIngress ingress;
  private final RemoteEnvironment environment;
  private final Runnable onFinished;

  private final OutboundCall call;
  private final RemoteCompletion completion;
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
    this.completion = new RemoteCompletion(call);
    this.loop = loop;
  }

  EventLoop loop() {
    return loop;
  }

  void send(ByteBuf payload) {
    long now = environment.ticker().nowNanos();
    try {
      if (done || call.deadlineNanos() - now <= 0) {
        finish();
        completion.fail(
            LinkFailure.DEADLINE,
            false,
            "The deadline expired before the call was sent to " + ingress.label());
        return;
      }
      UpstreamRequest request = request(ClusterCall.of(call, now).encode(payload));
      timer = loop.schedule(this::onDeadline, call.deadlineNanos() - now, TimeUnit.NANOSECONDS);
      exchange = ingress.upstream().send(request, this);
    } catch (IllegalArgumentException e) {
      finish();
      completion.fail(
          RemoteFailure.of(
              FailureCode.BAD_REQUEST,
              Started.NO,
              "The call cannot be sent to another cluster: " + e.getMessage()));
    } finally {
      payload.release();
    }
  }

  private UpstreamRequest request(byte[] body) {
    HttpHeaders headers = new DefaultHttpHeaders().set("content-type", "application/octet-stream");
    TraceContext trace = call.trace();
    if (trace != null) {
      headers.set("traceparent", trace.traceparent());
    }
    return new UpstreamRequest(
        "POST",
        ClusterProtocol.CALL_PATH,
        headers,
        ByteString.fromArrayUnsafe(body),
        null,
        false,
        Math.max(MAX_PROBLEM_BYTES, maxPayload()));
  }

  private int maxPayload() {
    return environment.policies().of(call.key().service()).current().maxPayload();
  }

  private void onDeadline() {
    timer = loop.schedule(this::reset, RESET_DELAY_NANOS, TimeUnit.NANOSECONDS);
    completion.fail(
        LinkFailure.DEADLINE, true, "No reply from " + ingress.label() + " before the deadline");
  }

  void recall() {
    if (!done) {
      finish();
      completion.fail(
          RemoteFailure.of(FailureCode.CANCELLED, Started.MAYBE, "The caller canceled the call."));
      reset();
    }
  }

  void abort(LinkFailure failure, String detail) {
    if (!done) {
      finish();
      completion.fail(failure, exchange != null, detail);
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
      onProblem(RemoteProblems.read(response));
    } else if (call.key().oneWay()) {
      completion.accept();
    } else if (response.body().size() > maxPayload()) {
      failTooLarge();
    } else {
      completion.reply(Unpooled.wrappedBuffer(response.body().toArrayUnsafe()), false);
    }
  }

  private void onProblem(RemoteFailure failure) {
    if (failure.code() == FailureCode.REJECTED) {
      completion.reply(
          Unpooled.wrappedBuffer(failure.message().getBytes(StandardCharsets.UTF_8)), true);
    } else {
      completion.fail(failure);
    }
  }

  private void failTooLarge() {
    completion.fail(
        new RemoteFailure(
            FailureCode.REPLY_TOO_LARGE,
            Started.YES,
            "The reply from "
                + ingress.label()
                + " exceeds the limit of "
                + maxPayload()
                + " bytes (max-payload).",
            Phase.SENT,
            null,
            new LimitReached("max-payload", maxPayload(), false)));
  }

  @Override
  public void onFailure(UpstreamFailure failure) {
    finish();
    String detail = "Failed to call " + ingress.label() + ": " + failure.getMessage();
    switch (failure.kind()) {
      case TOO_LARGE -> failTooLarge();
      case POOL_EXHAUSTED -> completion.fail(LinkFailure.NO_CREDIT, false, detail);
      case CONNECT -> {
        ingress.onConnectFailure(failure);
        completion.fail(LinkFailure.NOT_CONNECTED, false, detail);
      }
      default -> completion.fail(LinkFailure.BROKEN, failure.mayHaveStarted(), detail);
    }
  }
}
