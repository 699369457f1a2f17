package io.actormesh.grpc.client;

import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.call.ExternalRequest;
import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Sends the calls of a stub to an external service. */
record ExternalTransport(ExternalClient service) implements StubTransport {

  /** The size up to which messages are combined while the previous write is in progress. */
  private static final int MAX_CHUNK_BYTES = 16 * 1024;

  @Override
  public Source<byte[], ?> start(StubTransport.Request request) {
    GrpcClient client = GrpcClient.of(service);
    for (var entry : request.metadata().entrySet()) {
      client = client.withMetadata(entry.getKey(), entry.getValue());
    }

    GrpcMethod<byte[]> method =
        new GrpcMethod<>(
            request.method().getFullMethodName(),
            (bytes, offset, length) -> Arrays.copyOfRange(bytes, offset, offset + length),
            request.method().isIdempotent());
    boolean streamsResponse = !request.method().getType().serverSendsOneMessage();
    Source<byte[], NotUsed> stream = request.stream();
    Duration deadline = request.deadline();
    if (deadline != null) {
      client =
          streamsResponse ? client.withStreamDeadline(deadline) : client.withDeadline(deadline);
    } else if ((streamsResponse || stream != null)
        && !service.hasConfiguredDeadline(method.operation())) {
      client = client.withDeadline(MAX_STREAM_WAIT);
    }
    ExternalRequest http =
        stream == null
            ? client.request(
                method, frame(request.message().toArrayUnsafe()), null, streamsResponse)
            : client.request(method, ByteString.emptyByteString(), body(stream), streamsResponse);
    CompletableFuture<UpstreamResponse> exchange = service.exchange(http, client.options());
    return client.responses(method, exchange, response -> report(request, response));
  }

  private static void report(StubTransport.Request request, UpstreamResponse response) {
    if (response.headers().contains(GrpcHeaders.STATUS)) {
      request.trailers().accept(response::headers);
    } else {
      ResponseStream body = response.stream();
      request.responseHeaders().accept(response.headers());
      request.trailers().accept(body == null ? response::trailers : body::trailers);
    }
  }

  private StreamedBody body(Source<byte[], NotUsed> messages) {
    return subscriber -> {
      var unused =
          messages
              .map(ExternalTransport::frame)
              .batchWeighted(
                  MAX_CHUNK_BYTES, frame -> (long) frame.size(), frame -> frame, ByteString::concat)
              .runWith(Sink.fromSubscriber(GrpcClient.narrow(subscriber)), service.system());
    };
  }

  private static ByteString frame(byte[] message) {
    byte[] bytes = new byte[GrpcMessage.PREFIX_LENGTH + message.length];
    System.arraycopy(message, 0, bytes, GrpcMessage.PREFIX_LENGTH, message.length);
    return ByteString.fromArrayUnsafe(GrpcMessage.frame(bytes));
  }
}
