package io.actormesh.runtime.remote;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One attempt of a call with a request stream, a reply stream or both. */
final class RemoteStreamRequest extends ClusterChannel implements RemoteAttempt, ResponseHandler {

  private final OutboundCall call;
  private final EventLoop loop;
  private final RemoteIngress ingress;
  private final RemoteEnvironment environment;
  private final Runnable onFinished;
  private final RemoteOutcome outcome;
  private @Nullable Exchange exchange;

  /** The timer for the deadline, and later for the subscription to the reply stream. */
  private @Nullable Future<?> timer;

  RemoteStreamRequest(
      OutboundCall call,
      EventLoop loop,
      RemoteIngress ingress,
      RemoteEnvironment environment,
      Runnable onFinished) {
    super(loop);
    this.call = call;
    this.loop = loop;
    this.ingress = ingress;
    this.environment = environment;
    this.onFinished = onFinished;
    this.outcome = new RemoteOutcome(call, ingress, environment.policies());
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public void send(ByteBuf payload) {
    long now = environment.ticker().nowNanos();
    try {
      if (isCallCompleted() || call.deadlineNanos() - now <= 0) {
        failCall(() -> outcome.failAtDeadline(false));

      } else {
        start(ClusterCall.of(call, now).encode(payload), call.maxDeadlineNanos() - now);
      }
    } catch (IllegalArgumentException e) {
      failCall(() -> outcome.failInvalid(e));
    } finally {
      payload.release();
    }
  }

  private void start(byte[] encodedCall, long timeoutNanos) {
    output.send(ClusterFrame.CALL, encodedCall);
    Flow.Publisher<ByteBuf> argument = call.argument();
    outbound = argument == null ? null : new OutboundElements(output, argument);
    timer =
        loop.schedule(
            () -> abortCall(() -> outcome.failAtDeadline(true)), timeoutNanos, NANOSECONDS);
    startHeartbeat(loop);
    UpstreamRequest request =
        new UpstreamRequest(
            "POST",
            ClusterProtocol.STREAM_PATH,
            RemoteRequest.headers(call),
            ByteString.emptyByteString(),
            output,
            false,
            UpstreamRequest.STREAM_RESPONSE);
    exchange = ingress.upstream().send(request, this);
  }

  @Override
  public void onResponse(UpstreamResponse response) {
    if (response.status() == 200 && response.headers().contains(ClusterProtocol.VERSION_HEADER)) {
      readBody(
          response,
          this::read,
          failure ->
              broken(
                  StreamFault.LOST,
                  failure == null ? "its response has ended" : "" + failure.getMessage()));

    } else {
      RemoteProblems.Collector problem = new RemoteProblems.Collector(response);
      readBody(response, problem, failure -> failCall(() -> outcome.fail(problem.read())));
    }
  }

  private static void readBody(
      UpstreamResponse response,
      Consumer<ByteString> onChunk,
      Consumer<@Nullable Throwable> onEnd) {
    if (response.stream() == null) {
      onChunk.accept(response.body());
      onEnd.accept(null);
    } else {
      response.stream().subscribe(new BodyChunks(onChunk, onEnd));
    }
  }

  @Override
  public void onFailure(UpstreamFailure failure) {
    failCall(() -> outcome.fail(failure));
  }

  @Override
  protected int maxPayload(ClusterFrame type) {
    return outcome.maxPayload();
  }

  @Override
  protected void onCallFrame(ClusterFrame type, byte[] body) {
    if (type == ClusterFrame.CALL || isCallCompleted()) {
      throw new IllegalStateException("unexpected " + type);
    }
    if (type == ClusterFrame.FAILURE) {
      var failure = RemoteProblems.readFrame(body);
      failCall(() -> outcome.fail(failure));
      return;
    }
    completeCall();
    cancelTimer();
    if (outbound != null) {
      outbound.commit();
    }
    if (type == ClusterFrame.REPLY) {
      outcome.reply(body);
    } else {
      timer = loop.schedule(this::onUnread, environment.subscribeTimeout().toNanos(), NANOSECONDS);
      outcome.replyWithStream(openInbound());
    }
  }

  private void onUnread() {
    if (inbound != null) {
      inbound.abortIfUnread(
          new StreamFailure(
              StreamFault.UNREAD,
              "The reply stream was not materialized within link.stream.subscribe-timeout"));
    }
  }

  @Override
  protected void onTooLarge(long bytes) {
    abortCall(outcome::failTooLarge);
  }

  @Override
  public void recall() {
    if (!isCallCompleted()) {
      abortCall(outcome::failCanceled);
    }
  }

  @Override
  protected void onBroken(StreamFault fault, String problem) {
    abort(fault, LinkFailure.BROKEN, "The call to " + ingress.label() + " failed: " + problem);
  }

  @Override
  public void abort(LinkFailure failure, String detail) {
    abort(failure == LinkFailure.SILENT ? StreamFault.SILENT : StreamFault.LOST, failure, detail);
  }

  private void abort(StreamFault fault, LinkFailure failure, String detail) {
    close(new StreamFailure(fault, detail));
    outcome.fail(failure, exchange != null, detail);
    reset();
  }

  /** Fails a call that the other cluster has ended or has not received. */
  private void failCall(Runnable completion) {
    close(new StreamFailure(StreamFault.CANCELLED, "The call that sends this stream has failed"));
    completion.run();
  }

  /** Fails a call that the other cluster may still be serving. */
  private void abortCall(Runnable completion) {
    failCall(completion);
    reset();
  }

  private void reset() {
    if (exchange != null) {
      exchange.cancel();
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  @Override
  protected void onClosed() {
    cancelTimer();
    onFinished.run();
  }
}
