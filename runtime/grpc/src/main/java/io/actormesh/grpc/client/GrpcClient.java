package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.MessageLite;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.call.ExternalRequest;
import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;

/**
 * A client for an external gRPC service. Its calls use the service's policy, and inherit the
 * deadline, priority and trace of the call that is being served. Immutable and thread-safe.
 *
 * <pre>{@code
 * GrpcMethod<Rate> getRate = GrpcMethod.of("shop.v1.Rates/GetRate", Rate.parser()).idempotent();
 * GrpcClient rates = GrpcClient.of(clients.onBehalfOf(replyTo).external("rates"));
 * CompletableFuture<Rate> rate = rates.call(getRate, request);
 * }</pre>
 *
 * <p>A call fails with a {@link GrpcException} if the service responds with an error status, and
 * with a {@link io.actormesh.runtime.failure.MeshFailure} for the reasons that {@link
 * ExternalClient} lists. Canceling the future or the stream cancels the call.
 */
public final class GrpcClient {

  private static final Pattern METADATA_NAME =
      Pattern.compile("(?!grpc-|te$|content-)[a-z0-9_.-]+");
  private static final Pattern METADATA_VALUE = Pattern.compile("[ -~]*");

  private final ExternalClient service;
  private final HttpHeaders headers;
  private final @Nullable Duration deadline;
  private final @Nullable Priority priority;

  private GrpcClient(
      ExternalClient service,
      HttpHeaders headers,
      @Nullable Duration deadline,
      @Nullable Priority priority) {
    this.service = service;
    this.headers = headers;
    this.deadline = deadline;
    this.priority = priority;
  }

  /** Returns a gRPC client for an external service. */
  public static GrpcClient of(ExternalClient service) {
    HttpHeaders headers =
        new DefaultHttpHeaders()
            .set("content-type", GrpcHeaders.CONTENT_TYPE)
            .set("te", "trailers")
            .set("user-agent", "actormesh");
    return new GrpcClient(requireNonNull(service, "service"), headers, null, null);
  }

  /**
   * Returns a client with another deadline. The deadline of the call that is being served still
   * applies if it is earlier.
   */
  public GrpcClient withDeadline(Duration newDeadline) {
    if (newDeadline.isNegative() || newDeadline.isZero()) {
      throw new IllegalArgumentException("deadline: " + newDeadline + " (expected: > 0)");
    }
    return new GrpcClient(service, headers, newDeadline, priority);
  }

  /** Returns a client whose calls have the given priority in this node's limits. */
  public GrpcClient withPriority(Priority newPriority) {
    return new GrpcClient(service, headers, deadline, requireNonNull(newPriority, "priority"));
  }

  /**
   * Returns a client that sends a metadata entry with each call.
   *
   * @param value printable ASCII text, which is Base64 if the name ends with {@code -bin}
   */
  public GrpcClient withMetadata(String name, String value) {
    return withMetadata(name, List.of(value));
  }

  GrpcClient withMetadata(String name, List<String> values) {
    String lowerCase = name.toLowerCase(Locale.ROOT);
    if (!METADATA_NAME.matcher(lowerCase).matches()) {
      throw new IllegalArgumentException(
          "name: '"
              + name
              + "' (expected: letters, digits, '_', '.' and '-', and no name that gRPC reserves)");
    }
    if (!values.stream().allMatch(METADATA_VALUE.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "value: invalid character in " + name + " (expected: printable ASCII)");
    }
    return new GrpcClient(service, headers.copy().set(lowerCase, values), deadline, priority);
  }

  /** Calls a unary method, and sends the remaining time as {@code grpc-timeout}. */
  public <R> CompletableFuture<R> call(GrpcMethod<R> method, MessageLite request) {
    return single(method, request(method, frame(request), null, false));
  }

  /**
   * Calls a client-streaming method. The deadline covers the whole call, which is not retried after
   * the stream has started.
   */
  public <R> CompletableFuture<R> call(
      GrpcMethod<R> method, Source<? extends MessageLite, ?> requests) {
    return single(method, request(method, ByteString.emptyByteString(), body(requests), false));
  }

  /**
   * Calls a server-streaming method each time the returned source is run. The deadline applies
   * until the service sends its response headers, which many services do with the first message.
   */
  public <R> Source<R, NotUsed> stream(GrpcMethod<R> method, MessageLite request) {
    return streamed(method, request(method, frame(request), null, true));
  }

  /**
   * Calls a bidirectional streaming method each time the returned source is run. The deadline
   * applies until the service sends its response headers.
   */
  public <R> Source<R, NotUsed> stream(
      GrpcMethod<R> method, Source<? extends MessageLite, ?> requests) {
    return streamed(method, request(method, ByteString.emptyByteString(), body(requests), true));
  }

  private <R> CompletableFuture<R> single(GrpcMethod<R> method, ExternalRequest request) {
    CompletableFuture<UpstreamResponse> exchange = service.exchange(request, options());
    CompletableFuture<R> reply = DeliveryStep.futureFor(exchange);
    // The future is completed directly, so that its failure has no CompletionException around it.
    var unused =
        exchange.whenComplete(
            (response, failure) -> {
              if (response == null) {
                reply.completeExceptionally(failure);
                return;
              }
              try {
                reply.complete(decoder(method, response).single());
              } catch (RuntimeException e) {
                reply.completeExceptionally(e);
              }
            });
    var unusedAbort = reply.whenComplete((result, failure) -> exchange.cancel(true));
    return reply;
  }

  private <R> Source<R, NotUsed> streamed(GrpcMethod<R> method, ExternalRequest request) {
    return Source.lazySource(
            () -> responses(method, service.exchange(request, options()), response -> {}))
        .mapMaterializedValue(ignored -> NotUsed.getInstance());
  }

  <R> Source<R, ?> responses(
      GrpcMethod<R> method,
      CompletableFuture<UpstreamResponse> exchange,
      Consumer<UpstreamResponse> observer) {
    return Source.completionStage(exchange)
        .flatMapConcat(
            response -> {
              observer.accept(response);
              return decoder(method, response).stream();
            })
        .watchTermination(
            (ignored, done) -> done.whenComplete((result, failure) -> abort(exchange)));
  }

  private static void abort(CompletableFuture<UpstreamResponse> exchange) {
    exchange.cancel(true);
    var unused =
        exchange.thenAccept(
            response -> Optional.ofNullable(response.stream()).ifPresent(ResponseStream::cancel));
  }

  private <R> ResponseDecoder<R> decoder(GrpcMethod<R> method, UpstreamResponse response) {
    return new ResponseDecoder<>(
        service.service(), method, response, Math.toIntExact(service.maxReply()));
  }

  ExternalRequest request(
      GrpcMethod<?> method,
      ByteString message,
      @Nullable StreamedBody stream,
      boolean streamsResponse) {
    long limit = streamsResponse ? UpstreamRequest.STREAM_RESPONSE : service.maxReply();
    UpstreamRequest http =
        new UpstreamRequest(
            "POST", method.path(), headers, message, stream, method.isIdempotent(), limit);
    // A response stream may outlive the deadline, so its request has no grpc-timeout header.
    return new ExternalRequest(method.operation(), http, false, !streamsResponse, null, null);
  }

  CallOptions options() {
    return CallOptions.of(deadline, priority, null, Baggage.EMPTY);
  }

  private <M extends MessageLite> StreamedBody body(Source<M, ?> requests) {
    return subscriber -> {
      var unused =
          requests
              .map(GrpcClient::frame)
              .runWith(Sink.fromSubscriber(narrow(subscriber)), service.system());
    };
  }

  @SuppressWarnings("unchecked") // A subscriber only consumes its elements.
  static Subscriber<ByteString> narrow(Subscriber<? super ByteString> subscriber) {
    return (Subscriber<ByteString>) subscriber;
  }

  private static ByteString frame(MessageLite message) {
    byte[] bytes = new byte[GrpcMessage.PREFIX_LENGTH + message.getSerializedSize()];
    message.toByteString().copyTo(bytes, GrpcMessage.PREFIX_LENGTH);
    return ByteString.fromArrayUnsafe(GrpcMessage.frame(bytes));
  }

  /** Returns a client that sends its deadline to the server even if the response is a stream. */
  GrpcClient withStreamDeadline(Duration time) {
    return new GrpcClient(
        service,
        headers.copy().set(GrpcHeaders.TIMEOUT, GrpcHeaders.formatTimeout(time.toNanos())),
        time,
        priority);
  }
}
