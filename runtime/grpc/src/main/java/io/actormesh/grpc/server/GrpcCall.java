package io.actormesh.grpc.server;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.schema.ResponseMetadata;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.http.PublishedBody;
import io.actormesh.runtime.ingress.http.ResponseTrailers;
import io.actormesh.runtime.ingress.problem.GrpcResponses;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The server side of one gRPC call, in terms of encoded messages. The first of a reply, a failure,
 * the deadline, a drain and the client's cancellation ends the call. Must be used on the event
 * loop.
 */
final class GrpcCall extends CallScope {

  private static final List<HttpHeader> OK = List.copyOf(GrpcResponses.trailers(GrpcStatus.OK, ""));

  final IngressContext context;
  final AttachedRequest request;
  final CallEncoding encoding;
  final ResponseMetadata metadata = new ResponseMetadata();

  private final boolean idempotent;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

  private @Nullable OpenStream stream;
  private @Nullable OutboundMessages replies;
  private @Nullable CompletableFuture<?> pending;
  private boolean called;
  private boolean deadlineStarted;

  GrpcCall(IngressContext context, AttachedRequest request, boolean idempotent) {
    super(request.client().loop());
    this.context = context;
    this.request = request;
    this.idempotent = idempotent;
    this.encoding = new CallEncoding(request, context.settings());
  }

  CompletionStage<HttpResponse> start(Consumer<GrpcCall> handler) {
    // Every phase of a call has its own timeout, and a stream may outlast the server's.
    request.client().disableTimeout();
    request.client().whenClosed(this::cancel);
    run(() -> handler.accept(this));
    return response;
  }

  IngressSettings settings() {
    return context.settings();
  }

  long nowNanos() {
    return context.wiring().ticker().nowNanos();
  }

  /**
   * Fails the call when the client's deadline expires. A unary call whose request has arrived needs
   * no timer, because its service call has the deadline.
   */
  void startDeadline() {
    Duration timeout = request.timeout();
    if (timeout != null && !deadlineStarted) {
      deadlineStarted = true;
      Duration left = timeout.minusNanos(nowNanos() - request.startedNanos());
      var unused = schedule(left, () -> fail(Problems.deadline(timeout)));
    }
  }

  /** Returns the call's stream, which the first invocation opens. A drain may abort the call. */
  OpenStream openStream() {
    OpenStream opened = stream;
    if (opened == null) {
      opened = request.openStream();
      stream = opened;
      startDeadline();
      opened.setAbortHandler(
          abort -> post(() -> abort(abort.end(), new InvalidRequestException(abort.problem()))));
    }
    return opened;
  }

  /**
   * Waits for a service call, which is canceled if this call ends first.
   *
   * @param onDiscard receives a reply that arrives after this call has ended
   */
  <T> void await(CompletionStage<T> reply, Consumer<T> onReply, Consumer<T> onDiscard) {
    called = true;
    pending = reply.toCompletableFuture();
    var unused =
        reply.whenComplete(
            (value, failure) ->
                execute(
                    () -> {
                      if (failure != null) {
                        fail(failure);
                      } else if (isOpen()) {
                        run(() -> onReply.accept(value));
                      } else {
                        onDiscard.accept(value);
                      }
                    }));
  }

  /** Returns the client's metadata, without the API key that is meant for the ingress. */
  GrpcMetadata requestMetadata() {
    IngressSecurity.ApiKeys keys = settings().security().auth().apiKeys();
    return GrpcMetadata.ofFields(
        StreamSupport.stream(request.http().getHeaders().spliterator(), false)
            .filter(header -> !(keys.configured() && header.name().equalsIgnoreCase(keys.header())))
            .map(header -> Map.entry(header.lowercaseName(), header.value())));
  }

  private HttpResponse head() {
    return metadata.headers().isEmpty()
        ? encoding.response()
        : encoding.response().addHeaders(toHeaders(metadata.headers()));
  }

  private List<HttpHeader> okTrailers() {
    return metadata.trailers().isEmpty()
        ? OK
        : Stream.concat(OK.stream(), toHeaders(metadata.trailers()).stream()).toList();
  }

  private static List<HttpHeader> toHeaders(List<Map.Entry<String, String>> fields) {
    return fields.stream()
        .<HttpHeader>map(field -> RawHeader.create(field.getKey(), field.getValue()))
        .toList();
  }

  /** Ends the call with one framed message. */
  void respond(byte[] frame) {
    if (close()) {
      request.exchange.recordBytes(frame.length);
      request.recordGrpcStatus(GrpcStatus.OK);
      List<HttpHeader> trailers = okTrailers();
      ByteString body = ByteString.fromArrayUnsafe(frame);
      response.complete(
          request.respond(
              head()
                  .withEntity(HttpEntities.create(ContentTypes.NO_CONTENT_TYPE, body))
                  .addAttribute(ResponseTrailers.KEY, () -> trailers)));
      endStream(StreamEnd.COMPLETED);
    }
  }

  /** Starts a streamed response, which {@link #complete} or {@link #fail} ends. */
  OutboundMessages startReplies(Runnable onReady) {
    OutboundMessages body =
        new OutboundMessages(this, settings().stream(), context.wiring().ticker(), onReady);
    replies = body;
    startDeadline();
    response.complete(
        request.respond(
            head()
                .addAttribute(PublishedBody.KEY, new PublishedBody(body, OptionalLong.empty()))
                .addAttribute(ResponseTrailers.KEY, body)));
    return body;
  }

  /** Ends a streamed response with the status OK. */
  void complete() {
    if (close()) {
      finish(GrpcStatus.OK, okTrailers());
      endStream(StreamEnd.COMPLETED);
    }
  }

  @Override
  void fail(Throwable failure) {
    abort(replies == null ? StreamEnd.REFUSED : StreamEnd.FAILED, failure);
  }

  @Override
  void abort(StreamEnd outcome, Throwable failure) {
    if (!close()) {
      return;
    }
    if (pending != null) {
      pending.cancel(false);
    }
    Throwable cause = Problems.withStarted(StageFailures.unwrap(failure), called);
    if (cause instanceof GrpcStatusException raw) {
      finish(raw.status(), GrpcResponses.trailers(raw.status(), String.valueOf(raw.getMessage())));
    } else if (replies == null) {
      response.complete(request.fail(cause));
    } else {
      replies.finish(GrpcResponses.trailers(request.failStream(cause).afterCall(), idempotent));
    }
    endStream(outcome);
  }

  private void finish(GrpcStatus status, List<HttpHeader> trailers) {
    request.recordGrpcStatus(status);
    if (replies == null) {
      response.complete(request.respond(GrpcResponses.trailersOnly(trailers)));
    } else {
      replies.finish(trailers);
    }
  }

  private void endStream(StreamEnd outcome) {
    if (stream != null) {
      stream.end(outcome);
    }
  }
}
