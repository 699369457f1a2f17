package io.actormesh.grpc.client;

import io.grpc.MethodDescriptor;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The way in which the calls of a {@link GrpcChannel} reach one kind of service. */
interface StubTransport {

  /**
   * The wait for the response of a streaming call without any deadline. The response can follow a
   * long upload or the first message.
   */
  Duration MAX_STREAM_WAIT = Duration.ofDays(1);

  /**
   * The request of a call.
   *
   * @param message the only message, or an empty array if the client streams
   * @param stream the messages if the client streams, or else null
   * @param responseHeaders receives the headers before the first response message
   * @param trailers receives the source of the trailers, which is read when the call ends
   */
  record Request(
      MethodDescriptor<?, ?> method,
      Map<String, List<String>> metadata,
      @Nullable Duration deadline,
      ByteString message,
      @Nullable Source<byte[], NotUsed> stream,
      Consumer<HttpHeaders> responseHeaders,
      Consumer<Supplier<HttpHeaders>> trailers) {}

  /** Starts a call, and returns its response messages. Canceling the source cancels the call. */
  Source<byte[], ?> start(Request request);
}
