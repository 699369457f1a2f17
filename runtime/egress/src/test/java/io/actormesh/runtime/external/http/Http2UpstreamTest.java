package io.actormesh.runtime.external.http;

import static io.actormesh.runtime.external.http.RawServer.HEADERS;
import static io.actormesh.runtime.external.http.Reply.request;
import static io.actormesh.runtime.external.http.Reply.send;
import static io.actormesh.runtime.external.http.Reply.streaming;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class Http2UpstreamTest {

  @RegisterExtension final UpstreamFixture fixture = new UpstreamFixture();

  private Upstream upstream(RawServer.Script script) throws IOException {
    RawServer server =
        fixture.server(
            peer -> {
              peer.startHttp2();
              script.run(peer);
            });
    return fixture.upstream(HttpProtocol.HTTP_2, server.port());
  }

  @Test
  void opensAnotherConnectionWhenStreamsRunOut() throws Exception {
    Upstream upstream =
        fixture.upstream(HttpProtocol.HTTP_2, EchoServer.start(fixture.loops, null));
    for (int i = 0; i < 2 * EchoServer.MAX_STREAMS + 1; i++) {
      assertThat(send(upstream, streaming("/", subscriber -> {})).response().status())
          .isEqualTo(200);
    }
    assertThat(upstream.openConnections()).isEqualTo(3);
  }

  @Test
  void stalledStreamAppliesBackpressureWithoutBlockingOthers() throws Exception {
    Upstream upstream =
        fixture.upstream(HttpProtocol.HTTP_2, EchoServer.start(fixture.loops, null));
    GeneratedBody body = new GeneratedBody(200);
    Reply stalled = send(upstream, streaming("/", body));
    body.awaitStall();

    String large = "x".repeat(500_000);
    assertThat(send(upstream, request("POST", "/", large)).text()).isEqualTo(large);

    assertThat(upstream.openConnections()).isEqualTo(1);
    assertThat(((HttpHeaders) stalled.drain()).get("checksum")).isEqualTo("7");
    assertThat(stalled.bytesRead).hasValue(200L * GeneratedBody.CHUNK_BYTES);
  }

  @Test
  void refusedStreamIsSentOnceMoreAndHasNotStarted() throws Exception {
    AtomicInteger refused = new AtomicInteger();
    Upstream upstream =
        upstream(
            peer -> {
              while (true) {
                int stream = peer.awaitFrame(HEADERS);
                refused.incrementAndGet();
                peer.reset(stream, 7);
              }
            });

    send(upstream, request("POST", "/", "a")).fails(Kind.REFUSED, false);
    assertThat(refused).hasValue(2);
  }

  @Test
  void goAwayCompletesEarlierStreamsAndMovesLaterOnes() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              int first = peer.awaitFrame(HEADERS);
              if (peer.number() == 1) {
                peer.awaitFrame(HEADERS);
                peer.awaitFrame(HEADERS);
                peer.goAway(first);
              }
              peer.http2Ok(first);
              peer.awaitClose();
            });
    Reply accepted = send(upstream, request("POST", "/", "a"));
    Reply moved = send(upstream, request("POST", "/", "b"));
    Reply streamed = send(upstream, streaming("/", new GeneratedBody(1)));

    assertThat(accepted.response().status()).isEqualTo(200);
    assertThat(moved.response().status()).isEqualTo(200);
    streamed.fails(Kind.REFUSED, false);
    await().until(() -> upstream.openConnections() == 1);
  }

  @Test
  void resetLostAndMalformedStreamsMayHaveStarted() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              peer.reset(peer.awaitFrame(HEADERS), 2);
              peer.frame(0, 1, peer.awaitFrame(HEADERS), new byte[1]);
              peer.awaitFrame(HEADERS);
            });

    assertThat(send(upstream, request("GET", "/", "")).fails(Kind.RESET, true).resetCode())
        .isEqualTo(2);
    send(upstream, request("GET", "/", "")).fails(Kind.PROTOCOL, true);
    send(upstream, request("GET", "/", "")).fails(Kind.CONNECTION_LOST, true);
  }

  @Test
  void cancellationResetsTheStreamAndAvoidsASilentConnection() throws Exception {
    CompletableFuture<Integer> received = new CompletableFuture<>();
    CompletableFuture<Integer> reset = new CompletableFuture<>();
    Upstream upstream =
        upstream(
            peer -> {
              peer.http2Ok(peer.awaitFrame(HEADERS));
              received.complete(peer.awaitFrame(HEADERS));
              reset.complete(peer.awaitFrame(RawServer.RST_STREAM));
              peer.awaitClose();
            });
    assertThat(send(upstream, request("GET", "/", "")).text()).isEmpty();
    fixture.loops.next().submit(() -> {}).sync();
    Reply reply = send(upstream, request("GET", "/", ""));
    int stream = received.get(20, SECONDS);
    fixture.ticker.advance(Duration.ofMillis(100));

    reply.exchange.cancel();

    reply.fails(Kind.CANCELLED, true);
    assertThat(reset.get(20, SECONDS)).isEqualTo(stream);
    assertThat(send(upstream, request("GET", "/", "")).text()).isEmpty();
    assertThat(upstream.openConnections()).isEqualTo(2);
  }

  @Test
  void serverThatSpeaksOnlyHttp1OrNothingFailsTheConnect() throws Exception {
    RawServer http1 =
        fixture.server(
            peer -> {
              peer.write("HTTP/1.1 400 Bad Request\r\n\r\n");
              peer.awaitClose();
            });
    assertThat(
            send(fixture.upstream(HttpProtocol.HTTP_2, http1.port()), request("POST", "/", ""))
                .fails(Kind.CONNECT, false))
        .hasMessageContaining("HTTP/2");

    int silent = fixture.server(RawServer.Peer::awaitClose).port();
    Upstream upstream =
        fixture.transport.upstream(
            new UpstreamSettings(
                "127.0.0.1", silent, HttpProtocol.HTTP_2, null, Duration.ofMillis(100)));
    assertThat(send(upstream, request("POST", "/", "")).fails(Kind.CONNECT, false))
        .hasMessageContaining("100 ms");
  }

  @Test
  void largeResponseFromADistantServerGetsALargerWindow() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              int stream = peer.awaitFrame(HEADERS);
              fixture.ticker.advance(Duration.ofMillis(150));
              peer.frame(4, 1, 0, new byte[0]);
              peer.frame(HEADERS, 4, stream, new byte[] {(byte) 0x88});
              // The initial window would be refilled only after 64 KiB.
              for (int i = 0; i < 3; i++) {
                peer.frame(0, 0, stream, new byte[16_000]);
              }
              while (peer.awaitFrame(8) != stream) {
                // This update is for the connection.
              }
              peer.frame(0, 1, stream, new byte[0]);
              peer.awaitClose();
            });

    assertThat(send(upstream, request("GET", "/", "")).text()).hasSize(48_000);
  }
}
