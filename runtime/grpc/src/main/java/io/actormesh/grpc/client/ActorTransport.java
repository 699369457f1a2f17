package io.actormesh.grpc.client;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.schema.MethodSchema;
import io.actormesh.grpc.schema.ResponseMetadata;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ConfiguredDeadlines;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.ingress.ExposedService;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Turns the calls of a stub into calls to a service of the mesh. */
final class ActorTransport<C> implements StubTransport {

  /** The methods by contract, which are cached because each request binds its own channel. */
  private static final ClassValue<Map<ServiceContract<?>, Map<String, ?>>> SCHEMAS =
      new ClassValue<>() {
        @Override
        protected Map<ServiceContract<?>, Map<String, ?>> computeValue(Class<?> protocol) {
          return new ConcurrentHashMap<>();
        }
      };

  private final ServiceClient<C> service;
  private final ActorSystem<?> system;
  private final Map<String, MethodSchema<C>> methods;

  @SuppressWarnings("unchecked") // The methods are cached under their own contract.
  ActorTransport(ServiceClient<C> service, ActorSystem<?> system) {
    this.service = service;
    this.system = system;
    this.methods =
        (Map<String, MethodSchema<C>>)
            SCHEMAS
                .get(service.contract().protocol())
                .computeIfAbsent(service.contract(), ActorTransport::methodsOf);
  }

  private static <C> Map<String, MethodSchema<C>> methodsOf(ServiceContract<C> contract) {
    Map<String, MethodSchema<C>> byPath = new HashMap<>();
    ServiceSchema.of(ExposedService.of(contract))
        .methods()
        .forEach(method -> byPath.put(method.path(), method));
    return byPath;
  }

  @Override
  public Source<byte[], ?> start(StubTransport.Request request) {
    String path = "/" + request.method().getFullMethodName();
    MethodSchema<C> method = methods.get(path);
    Source<byte[], NotUsed> stream = request.stream();
    if (method == null
        || method.hasHead()
        || method.operation().streamsArgument() != (stream != null)) {
      throw GrpcException.of(
          GrpcCode.UNIMPLEMENTED,
          "A channel to "
              + service.contract().name()
              + " cannot call "
              + path
              + ". Use its ServiceClient.");
    }
    Operation<C> operation = method.operation();
    C message =
        method.decodeRequest(
            request.message().toArrayUnsafe(),
            0,
            request.message().size(),
            Map.of(),
            () ->
                GrpcMetadata.ofFields(
                    request.metadata().entrySet().stream()
                        .flatMap(
                            entry ->
                                entry.getValue().stream()
                                    .map(value -> Map.entry(entry.getKey(), value)))));
    if (stream != null) {
      message =
          operation.withArgument(
              message, stream.map(bytes -> method.decodeElement(bytes, 0, bytes.length)));
    }
    CompletableFuture<Object> reply = call(operation, message, request);
    ResponseMetadata metadata = new ResponseMetadata();
    AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
    request.trailers().accept(() -> trailers(reply, failed.get(), metadata));
    AtomicBoolean headersPending = new AtomicBoolean(method.repliesWithMetadata());
    AtomicBoolean claimed = new AtomicBoolean();
    return Source.completionStage(reply)
        .flatMapConcat(
            value -> {
              if (!method.repliesWithMetadata()) {
                request.responseHeaders().accept(EmptyHttpHeaders.INSTANCE);
              }
              return claim(value, claimed);
            })
        .map(
            value -> {
              metadata.add(value);
              if (headersPending.getAndSet(false)) {
                request.responseHeaders().accept(toHeaders(metadata.headers()));
              }
              return method.encodeReply(value, 0);
            })
        .mapError(
            Throwable.class,
            failure -> {
              failed.set(failure);
              return failure;
            })
        .watchTermination(
            (ignored, done) -> done.whenComplete((result, failure) -> abort(reply, claimed)));
  }

  /** Returns the trailers that the ingress would send for the outcome of a call. */
  private static HttpHeaders trailers(
      CompletableFuture<Object> reply, @Nullable Throwable ofStream, ResponseMetadata metadata) {
    Throwable thrown =
        ofStream == null ? reply.handle((value, failure) -> failure).getNow(null) : ofStream;
    if (thrown == null) {
      return toHeaders(metadata.trailers());
    }
    Throwable cause = StageFailures.unwrap(thrown);
    StatusError chosen = StatusError.of(cause);
    HttpHeaders trailers = toHeaders(chosen == null ? List.of() : chosen.trailers());
    return cause instanceof MeshFailure failure
        ? trailers
            .add(GrpcHeaders.MESH_CODE, failure.code().code())
            .add(GrpcHeaders.MESH_STARTED, failure.started().name().toLowerCase(Locale.ROOT))
        : trailers;
  }

  private static HttpHeaders toHeaders(List<Map.Entry<String, String>> fields) {
    HttpHeaders headers = new DefaultHttpHeaders();
    fields.forEach(field -> headers.add(field.getKey(), field.getValue().strip()));
    return headers;
  }

  @SuppressWarnings("unchecked") // A streamed reply always materializes NotUsed.
  private static Source<Object, NotUsed> claim(Object reply, AtomicBoolean claimed) {
    claimed.set(true);
    return reply instanceof Source<?, ?> ? (Source<Object, NotUsed>) reply : Source.single(reply);
  }

  private void abort(CompletableFuture<Object> reply, AtomicBoolean claimed) {
    if (!claimed.get() && !reply.cancel(true)) {
      var unused =
          reply.thenAccept(value -> claim(value, claimed).runWith(Sink.cancelled(), system));
    }
  }

  private CompletableFuture<Object> call(
      Operation<C> operation, C message, StubTransport.Request request) {
    Duration deadline = request.deadline();
    if (deadline == null
        && (operation.streamsArgument() || operation.streamsReply())
        && service instanceof ConfiguredDeadlines deadlines
        && !deadlines.hasConfiguredDeadline(operation.name())) {
      deadline = MAX_STREAM_WAIT;
    }
    ServiceClient<C> client = deadline == null ? service : service.withDeadline(deadline);
    Map<String, String> entries = new HashMap<>();
    for (var entry : request.metadata().entrySet()) {
      String value = String.join(",", entry.getValue());
      switch (entry.getKey()) {
        case ServiceSchema.KEY_METADATA -> client = client.forKey(value);
        case "idempotency-key" -> client = client.withIdempotencyKey(value);
        default -> entries.put(entry.getKey(), value);
      }
    }
    return client.call(operation, message, options(entries));
  }

  private static CallOptions options(Map<String, String> metadata) {
    if (metadata.isEmpty()) {
      return CallOptions.DEFAULT;
    }
    try {
      return CallOptions.of(null, null, null, Baggage.of(metadata));
    } catch (IllegalArgumentException e) {
      throw GrpcException.of(
          GrpcCode.RESOURCE_EXHAUSTED, "The metadata is too large: " + e.getMessage());
    }
  }
}
