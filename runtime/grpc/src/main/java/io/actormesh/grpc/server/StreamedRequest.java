package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.memory.BufferClaim;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Reads the request of a client-streaming or bidirectional call. */
final class StreamedRequest {

  /** The maximum number of messages that pass from the event loop to the stream at once. */
  private static final int MAX_BATCH = 128;

  private final GrpcCall call;
  private final OpenStream stream;
  private final InboundMessages messages;

  /** The stream's outstanding request for messages, or null. Accessed on the event loop. */
  private @Nullable CompletableFuture<List<GrpcMessage>> demand;

  private long progressNanos;

  /** Opens the call's stream, and releases its concurrency permit. */
  StreamedRequest(GrpcCall call) {
    this.call = call;
    this.stream = call.openStream();
    BufferClaim memory = call.request.client().buffers().newClaim();
    this.messages =
        new InboundMessages(
            call,
            "ingress.stream.max-element",
            call.settings().stream().maxElement(),
            memory::resize);
    call.request.releasePermit();
    call.onEnd(
        () -> {
          messages.close();
          memory.close();
          failDemand();
        });
  }

  /** Fails the call if the service neither receives data nor replies for the given time. */
  void requireProgress(Duration limit) {
    progressNanos = call.nowNanos();
    messages.onChunk(bytes -> progressNanos = call.nowNanos());
    checkProgress(limit);
  }

  private void checkProgress(Duration limit) {
    Duration left = limit.minusNanos(call.nowNanos() - progressNanos);
    if (left.isNegative() || left.isZero()) {
      throw Problems.of(
          FailureCode.DEADLINE,
          "The call made no progress within its deadline of "
              + limit.toMillis()
              + " ms."
              + (messages.isWaiting() ? " The client sent no data." : ""));
    }
    var unused = call.schedule(left, () -> checkProgress(limit));
  }

  /** Passes the first message, decompressed, to the callback. */
  void readHead(Consumer<GrpcMessage> callback) {
    Runnable cancelTimeout = MessageTimeout.start(call, messages);
    messages.read(
        head -> {
          cancelTimeout.run();
          if (head == null) {
            throw Problems.badRequest("The gRPC request has no message (expected: the head).");
          }
          callback.accept(SingleRequest.decompress(call.request, messages, head));
        });
  }

  /**
   * Returns the remaining messages. The source fails unless the client ends its request normally.
   *
   * @param decoder converts a decompressed message on the stream's thread. An exception fails the
   *     call
   */
  Source<Object, NotUsed> elements(Function<GrpcMessage, Object> decoder) {
    return Source.unfoldAsync(NotUsed.getInstance(), state -> nextBatch())
        .mapConcat(batch -> batch)
        .map(message -> decode(message, decoder))
        .via(stream.throttle())
        .watchTermination(
            (notUsed, terminated) -> {
              // Unread data would occupy the flow control window of the whole connection.
              var unused = terminated.whenComplete((done, failure) -> call.post(messages::close));
              return notUsed;
            });
  }

  private CompletionStage<Optional<Pair<NotUsed, List<GrpcMessage>>>> nextBatch() {
    CompletableFuture<List<GrpcMessage>> batch = new CompletableFuture<>();
    call.execute(
        () -> {
          demand = batch;
          if (call.isOpen()) {
            call.run(() -> messages.read(first -> batch.complete(batchFrom(first))));
          } else {
            failDemand();
          }
        });
    return batch.thenApply(
        all -> all.isEmpty() ? Optional.empty() : Optional.of(Pair.create(NotUsed.notUsed(), all)));
  }

  private List<GrpcMessage> batchFrom(@Nullable GrpcMessage first) {
    progressNanos = call.nowNanos();
    List<GrpcMessage> batch = new ArrayList<>();
    for (GrpcMessage next = first; next != null; ) {
      batch.add(next);
      next = batch.size() < MAX_BATCH ? messages.poll() : null;
    }
    return batch;
  }

  private void failDemand() {
    if (demand != null) {
      demand.completeExceptionally(
          Problems.of(FailureCode.CANCELLED, "The call ended before its request stream."));
    }
  }

  private Object decode(GrpcMessage message, Function<GrpcMessage, Object> decoder) {
    try {
      GrpcMessage plain = messages.decompress(message);
      stream.recordElementReceived(plain.length());
      return decoder.apply(plain);
    } catch (InvalidRequestException invalid) {
      // This problem reaches the event loop before the less specific failure of the service call.
      call.post(() -> call.abort(StreamEnd.INVALID, invalid));
      throw invalid;
    }
  }
}
