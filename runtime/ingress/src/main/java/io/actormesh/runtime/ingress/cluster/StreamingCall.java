package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.http.PublishedBody;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.memory.BufferClaim;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.remote.ClusterFrame;
import io.actormesh.runtime.remote.ServingChannel;
import io.actormesh.runtime.stream.RequestStreams;
import io.actormesh.runtime.stream.StreamObserver;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** A streaming call from another cluster. Confined to the event loop of its connection. */
final class StreamingCall extends ServingChannel {

  private final ClusterStreamRoute route;
  private final RemoteClusterSettings cluster;
  private final AttachedRequest request;
  private final OpenStream stream;
  private final BufferClaim memory;
  private @Nullable CompletableFuture<Object> pending;
  private int maxElementBytes;
  private volatile StreamEnd outcome = StreamEnd.COMPLETED;

  /** Opens the ingress stream, or throws {@link InvalidRequestException} at its limit. */
  StreamingCall(ClusterStreamRoute route, RemoteClusterSettings cluster, AttachedRequest request) {
    super(request.client().loop());
    this.route = route;
    this.cluster = cluster;
    this.request = request;
    this.stream = request.openStream();
    this.memory = request.client().buffers().newClaim();
  }

  /** Returns the response, which starts immediately because it carries the request's credit. */
  HttpResponse serve(Publisher<ByteString> body) {
    stream.setAbortHandler(abort -> post(() -> onDrain(abort)));
    request
        .client()
        .whenClosed(() -> post(() -> onBroken(StreamFault.LOST, "its connection was closed")));
    PublishedBody frames = new PublishedBody(start(body), OptionalLong.empty());
    return request.respond(
        HttpResponse.create()
            .addHeader(ClusterIngress.VERSION)
            .addAttribute(PublishedBody.KEY, frames));
  }

  @Override
  protected int maxPayload(ClusterFrame type) {
    return type == ClusterFrame.CALL ? route.maxBody() : maxElementBytes;
  }

  @Override
  protected void onCallFrame(ClusterFrame type, byte[] body) {
    if (type != ClusterFrame.CALL || pending != null) {
      throw new IllegalStateException("unexpected " + type);
    }
    try {
      request.reserveBodyMemory(body.length);
      ByteBuf payload = Unpooled.wrappedBuffer(body);
      ClusterCall call = ExportedOperations.decode(payload);
      invoke(route.operations().find(cluster, call.key(), true), call, payload);
    } catch (RuntimeException rejected) {
      failCall(rejected);
    }
  }

  private <C> void invoke(ExportedOperation<C> operation, ClusterCall call, ByteBuf payload) {
    maxElementBytes = operation.maxPayload();
    var argument =
        operation.streamsArgument()
            ? RequestStreams.relayed(
                operation.streams(call.key()).decode(openArgument(), new ElementCounter(false)),
                call.values().upload())
            : null;
    pending = operation.call(cluster.name(), call, payload, argument, request);
    var unused =
        pending.whenComplete(
            (reply, failure) ->
                post(
                    () -> {
                      if (failure == null) {
                        onReply(operation, call, reply);
                      } else {
                        failCall(failure);
                      }
                    }));
  }

  private void onReply(ExportedOperation<?> operation, ClusterCall call, Object reply) {
    try {
      if (operation.streamsReply()) {
        replyWithStream(
            operation.streams(call.key()).encode(reply, route.runner(), new ElementCounter(true)));
      } else {
        reply(operation.encode(call.key(), reply));
      }
    } catch (RuntimeException failure) {
      failCall(failure);
    }
  }

  @Override
  protected void onTooLarge(long bytes) {
    String detail =
        "The call of "
            + bytes
            + " bytes exceeds the receiving cluster's ingress.max-body of "
            + route.maxBody()
            + " bytes.";
    failCall(
        new InvalidRequestException(
            ProblemDetails.of(FailureCode.BODY_TOO_LARGE, detail)
                .withLimit("ingress.max-body", route.maxBody())));
  }

  private void failCall(Throwable failure) {
    failCall(StreamEnd.REFUSED, failure);
  }

  private void failCall(StreamEnd end, Throwable failure) {
    if (isCallCompleted()) {
      return;
    }
    outcome = end;
    Throwable cause = StageFailures.unwrap(failure);
    ProblemDetails problem = request.failStream(failure);
    HttpEntity.Strict document = (HttpEntity.Strict) Responses.problem(problem, "none").entity();
    Duration retryAfter = Duration.ZERO;
    boolean rate = false;
    if (cause instanceof MeshFailure mesh) {
      retryAfter = mesh.retryAfter().orElse(Duration.ZERO);
      rate = mesh.detail().limit().filter(LimitReached::rate).isPresent();
    }
    int retryAfterMillis = (int) Math.min(retryAfter.toMillis(), Integer.MAX_VALUE);
    fail(document.getData().toArrayUnsafe(), retryAfterMillis, rate);
  }

  private void onDrain(OpenStream.Abort abort) {
    ProblemDetails problem = pending == null ? abort.problem().beforeCall() : abort.problem();
    failCall(abort.end(), new InvalidRequestException(problem));
    outcome = abort.end();
    close(new StreamFailure(StreamFault.DRAINING, "The receiving cluster's ingress is draining"));
  }

  @Override
  protected void onBroken(StreamFault fault, String problem) {
    String detail = "The call from cluster " + cluster.name() + " failed: " + problem + ".";
    if (fault == StreamFault.INTERNAL) {
      ProblemDetails invalid = ProblemDetails.of(FailureCode.BAD_REQUEST, detail);
      failCall(
          StreamEnd.INVALID,
          new InvalidRequestException(pending == null ? invalid : invalid.afterCall()));
    }
    outcome = fault == StreamFault.INTERNAL ? StreamEnd.INVALID : StreamEnd.CANCELLED;
    close(new StreamFailure(fault, detail));
  }

  @Override
  protected void onBuffered(long bytes) {
    memory.resize(bytes);
  }

  @Override
  protected void onClosed() {
    if (pending != null) {
      pending.cancel(false);
    }
    memory.close();
    stream.end(outcome);
  }

  /** Records one stream's elements, and the outcome of a reply stream, in the ingress metrics. */
  private final class ElementCounter implements StreamObserver {
    private final boolean reply;

    ElementCounter(boolean reply) {
      this.reply = reply;
    }

    @Override
    public void onElement() {
      if (reply) {
        stream.recordElementsSent(1);
      } else {
        stream.recordElementReceived(0);
      }
    }

    @Override
    public void onTerminated(@Nullable StreamFault fault) {
      if (reply && fault != null) {
        outcome = fault == StreamFault.CANCELLED ? StreamEnd.CANCELLED : StreamEnd.FAILED;
      }
    }
  }
}
