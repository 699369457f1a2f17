package io.actormesh.runtime.external.http;

import static io.actormesh.runtime.external.http.Reply.request;
import static io.actormesh.runtime.external.http.Reply.send;
import static io.actormesh.runtime.external.http.Reply.streaming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.actormesh.test.UnusedPorts;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Http1UpstreamTest {

  @RegisterExtension final UpstreamFixture fixture = new UpstreamFixture();

  private Upstream upstream(RawServer.Script script) throws IOException {
    return fixture.upstream(HttpProtocol.HTTP_1, fixture.server(script).port());
  }

  @Test
  void reusesOneConnectionToAServerThatIsFoundByName() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
    server.createContext(
        "/",
        http -> {
          clients.add(http.getRemoteAddress());
          byte[] body = http.getRequestBody().readAllBytes();
          http.getResponseHeaders().add("Seen-Host", http.getRequestHeaders().getFirst("Host"));
          http.sendResponseHeaders(201, 0);
          http.getResponseBody().write(body);
          http.close();
        });
    server.start();
    AutoCloseable unused = fixture.closeLater(() -> server.stop(0));
    int port = server.getAddress().getPort();
    Upstream upstream =
        fixture.transport.upstream(
            new UpstreamSettings(
                "localhost", port, HttpProtocol.HTTP_1, null, UpstreamFixture.CONNECT_TIMEOUT));

    for (String body : List.of("one", "", "x".repeat(300_000))) {
      Reply reply = send(upstream, request("POST", "/echo", body));
      assertThat(reply.text()).isEqualTo(body);
      assertThat(reply.response().headers().get("seen-host")).isEqualTo("localhost:" + port);
    }
    assertThat(clients).hasSize(1);
  }

  @Test
  void skipsInformationalResponsesAndReadsTrailersAndHeadResponses() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              peer.readHead();
              peer.write("HTTP/1.1 200 OK\r\nContent-Length: 500\r\n\r\n");
              peer.readHead();
              peer.write("HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\n");
              peer.write("Transfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\nSum: 7\r\n\r\n");
              peer.readHead();
              peer.write("HTTP/1.0 200 OK\r\n\r\nuntil close");
            });

    assertThat(send(upstream, request("HEAD", "/", "")).text()).isEmpty();
    Reply chunked = send(upstream, request("GET", "/", ""));
    assertThat(chunked.text()).isEqualTo("hi");
    assertThat(chunked.response().trailers().get("sum")).isEqualTo("7");
    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("until close");
  }

  @Test
  void refusedConnectionHasNotStartedAndLeavesTheBodyUnread() throws Exception {
    Upstream upstream = fixture.upstream(HttpProtocol.HTTP_1, UnusedPorts.next());
    GeneratedBody body = new GeneratedBody(1);

    send(upstream, streaming("/", body)).fails(Kind.CONNECT, false);

    assertThat(body.produced).hasValue(0);
  }

  @Test
  void repeatsOnlyAnIdempotentRequestWhenAReusedConnectionIsClosed() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              peer.readHead();
              peer.ok("connection " + peer.number());
              peer.readHead();
            });

    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("connection 1");
    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("connection 2");
    send(upstream, request("POST", "/", "")).fails(Kind.CONNECTION_LOST, true);
  }

  @Test
  void avoidsConnectionsThatTheServerMayBeClosing() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              while (true) {
                peer.readHead();
                peer.write(
                    "HTTP/1.1 200 OK\r\nKeep-Alive: timeout=6\r\nContent-Length: 1\r\n\r\n"
                        + peer.number());
              }
            });

    assertThat(send(upstream, request("POST", "/", "")).text()).isEqualTo("1");
    fixture.ticker.advance(Duration.ofSeconds(2));
    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("1");
    fixture.ticker.advance(Duration.ofSeconds(2));
    assertThat(send(upstream, request("POST", "/", "")).text()).isEqualTo("2");
    fixture.ticker.advance(Duration.ofSeconds(4));
    await().until(() -> upstream.openConnections() == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nstale", "garbage"})
  void discardsAConnectionWithUnsolicitedBytes(String extra) throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              peer.readHead();
              peer.write("HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n" + peer.number() + extra);
              peer.awaitClose();
            });

    assertThat(send(upstream, request("POST", "/", "")).text()).isEqualTo("1");
    assertThat(send(upstream, request("POST", "/", "")).text()).isEqualTo("2");
  }

  @Test
  void reportsMalformedTruncatedAndOversizedResponses() throws Exception {
    Map<String, Kind> responses =
        Map.of(
            "SSH-2.0-OpenSSH\r\n\r\n",
            Kind.PROTOCOL,
            "HTTP/1.1 101 Switching Protocols\r\n\r\n",
            Kind.PROTOCOL,
            "HTTP/1.1 200 OK\r\nA: " + "a".repeat(70_000) + "\r\n\r\n",
            Kind.PROTOCOL,
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
            Kind.PROTOCOL,
            "HTTP/1.1 200 OK\r\nContent-Le",
            Kind.CONNECTION_LOST,
            "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nshort",
            Kind.CONNECTION_LOST,
            "HTTP/1.1 200 OK\r\n\r\n" + "a".repeat(2 << 20),
            Kind.TOO_LARGE);
    for (Map.Entry<String, Kind> response : responses.entrySet()) {
      Upstream upstream =
          upstream(
              peer -> {
                peer.readHead();
                peer.write(response.getKey());
              });
      send(upstream, request("GET", "/", "")).fails(response.getValue(), true);
    }
  }

  @Test
  void rejectsATargetThatWouldSplitTheRequest() throws Exception {
    send(upstream(RawServer.Peer::awaitClose), request("GET", "/a HTTP/1.1\r\nX: y", ""))
        .fails(Kind.INVALID_REQUEST, false);
  }

  @Test
  void boundsConnectionsAndWaitingRequests() throws Exception {
    RawServer server = fixture.server(RawServer.Peer::awaitClose);
    Upstream upstream =
        fixture.transport.upstream(
            new UpstreamSettings(
                "127.0.0.1",
                server.port(),
                HttpProtocol.HTTP_1,
                null,
                "a",
                UpstreamFixture.CONNECT_TIMEOUT,
                1));
    Reply written = send(upstream, request("GET", "/", ""));
    await().until(() -> upstream.openConnections() == 1);
    Reply waiting = send(upstream, request("GET", "/", ""));

    send(upstream, request("GET", "/", "")).fails(Kind.POOL_EXHAUSTED, false);
    waiting.exchange.cancel();
    waiting.fails(Kind.CANCELLED, false);
    written.exchange.cancel();
    written.fails(Kind.CANCELLED, true);
    await().until(() -> upstream.openConnections() == 0);
    upstream.close();
    send(upstream, request("GET", "/", "")).fails(Kind.CLOSED, false);
  }

  @Test
  void appliesBackpressureInBothDirectionsAtOnce() throws Exception {
    // The server sends the chunked request body back, including its trailers.
    Upstream upstream =
        upstream(
            peer -> {
              peer.readHead();
              peer.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
              peer.socket().getInputStream().transferTo(peer.socket().getOutputStream());
            });
    GeneratedBody body = new GeneratedBody(2000);
    Reply reply = send(upstream, streaming("/", body));

    body.awaitStall();

    assertThat(((HttpHeaders) reply.drain()).get("checksum")).isEqualTo("7");
    assertThat(reply.bytesRead).hasValue(2000L * GeneratedBody.CHUNK_BYTES);
  }

  @Test
  void deliversAResponseThatArrivesBeforeTheEndOfTheRequest() throws Exception {
    Upstream upstream =
        upstream(
            peer -> {
              peer.readHead();
              peer.write("HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n");
              peer.awaitClose();
            });

    Reply reply = send(upstream, streaming("/", new GeneratedBody(Integer.MAX_VALUE)));

    assertThat(reply.response().status()).isEqualTo(413);
    await().until(() -> upstream.openConnections() == 0);
  }
}
