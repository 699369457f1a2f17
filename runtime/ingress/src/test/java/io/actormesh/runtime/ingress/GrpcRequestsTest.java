package io.actormesh.runtime.ingress;

import static org.apache.pekko.http.javadsl.server.Directives.completeWithFuture;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests how an ingress without the gRPC module treats gRPC requests. */
class GrpcRequestsTest {

  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    Duration second = Duration.ofSeconds(1);
    StreamSettings streams =
        new StreamSettings(10, second, second, 1000, second, Duration.ofMillis(100), second);
    ingress =
        new IngressFixture(
            IngressFixture.settings(streams, true),
            Shop.EXPOSED,
            null,
            List.of(
                path("never", () -> completeWithFuture(new CompletableFuture<HttpResponse>()))));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  private static void start(RawHttp2 client, String path) throws Exception {
    client.open(
        RawHttp2.END_HEADERS, RawHttp2.head("POST", path, "content-type", "application/grpc"));
  }

  @Test
  void unknownMethodGetsTrailersThatNameTheModule() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      start(client, "/shop.v1.Shop/Greet");
      RawHttp2.Frame frame = client.read(RawHttp2.HEADERS);
      assertThat(frame.flags() & RawHttp2.END_STREAM).isNotZero();
      assertThat(
              new DefaultHttp2HeadersDecoder()
                  .decodeHeaders(frame.stream(), Unpooled.wrappedBuffer(frame.payload().toArray()))
                  .toString())
          .contains(":status: 200", "application/grpc", "grpc-status: 12", "actormesh-grpc");
      // The client never ends its request, so the ingress resets the stream with NO_ERROR.
      assertThat(client.read(RawHttp2.RESET).payload().toArray()).containsOnly(0);
    }
  }

  @Test
  void closesConnectionThatDoesNotAnswerPings() throws Exception {
    try (RawHttp2 client = new RawHttp2(ingress.ingress.port())) {
      start(client, "/never");
      await().until(() -> ingress.ingress.inFlight() == 1);
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.ingress.connections() == 0);
    }
  }
}
