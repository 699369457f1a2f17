package io.actormesh.runtime.external.http;

import static io.actormesh.runtime.external.http.Reply.request;
import static io.actormesh.runtime.external.http.Reply.send;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class HttpProxyTest {

  @RegisterExtension final UpstreamFixture fixture = new UpstreamFixture();

  private static ProxySelector selector(RawServer proxy) {
    return ProxySelector.of(InetSocketAddress.createUnresolved("127.0.0.1", proxy.port()));
  }

  private Upstream upstream(HttpProtocol protocol, RawServer proxy, boolean alwaysTunnel) {
    return fixture.transport.upstream(
        new UpstreamSettings(
            "billing.invalid", 8080, protocol, null, UpstreamFixture.CONNECT_TIMEOUT),
        new ProxySelection(() -> selector(proxy), "http", alwaysTunnel),
        failure -> {});
  }

  @Test
  void sendsCleartextRequestsInAbsoluteForm() throws Exception {
    RawServer proxy = fixture.server(peer -> peer.ok(peer.readHead()));
    Upstream upstream = upstream(HttpProtocol.NEGOTIATE, proxy, false);
    assertThat(send(upstream, request("GET", "/a?b=c", "")).text())
        .startsWith("GET http://billing.invalid:8080/a?b=c HTTP/1.1\r\n");
  }

  @Test
  void tunnelsHttp2AndKeepsBytesThatFollowTheProxyResponse() throws Exception {
    RawServer proxy =
        fixture.server(
            peer -> {
              assertThat(peer.readHead()).startsWith("CONNECT billing.invalid:8080 HTTP/1.1\r\n");
              String emptySettingsFrame = "\0\0\0\4\0\0\0\0\0";
              peer.write("HTTP/1.1 200 OK\r\n\r\n" + emptySettingsFrame);
              peer.socket().getInputStream().skipNBytes(24);
              peer.http2Ok(peer.awaitFrame(RawServer.HEADERS));
              peer.awaitClose();
            });
    Upstream upstream = upstream(HttpProtocol.HTTP_2, proxy, false);
    assertThat(send(upstream, request("GET", "/", "")).response().status()).isEqualTo(200);
  }

  @Test
  void ipv6TargetOfATunnelHasBrackets() throws Exception {
    RawServer proxy =
        fixture.server(
            peer -> {
              assertThat(peer.readHead()).startsWith("CONNECT [::1]:8080 HTTP/1.1\r\n");
              peer.write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
              peer.ok(peer.readHead());
            });
    Upstream upstream =
        fixture.transport.upstream(
            new UpstreamSettings(
                "::1", 8080, HttpProtocol.HTTP_1, null, UpstreamFixture.CONNECT_TIMEOUT),
            new ProxySelection(() -> selector(proxy), "http", true),
            failure -> {});
    assertThat(send(upstream, request("GET", "/a", "")).text()).startsWith("GET /a HTTP/1.1");
  }

  @Test
  void failedTunnelIsNotStartedAndNamesTheProxy() throws Exception {
    for (String response :
        List.of("HTTP/1.1 407 No\r\n\r\ntext", "", "SSH-2.0\r\n\r\n", "x".repeat(20_000))) {
      RawServer proxy =
          fixture.server(
              peer -> {
                peer.readHead();
                peer.write(response);
              });
      Upstream upstream = upstream(HttpProtocol.HTTP_2, proxy, false);
      assertThat(send(upstream, request("POST", "/", "")).fails(Kind.CONNECT, false))
          .hasMessageContainingAll("CONNECT", "HTTP proxy 127.0.0.1:" + proxy.port());
    }
  }

  @Test
  void tcpProbeFailsIfTheProxyCannotReachTheTarget() throws Exception {
    RawServer proxy =
        fixture.server(
            peer -> {
              peer.readHead();
              peer.write("HTTP/1.1 502 Bad Gateway\r\n\r\n");
            });
    Upstream upstream = upstream(HttpProtocol.HTTP_1, proxy, true);
    assertThatThrownBy(() -> upstream.connect().toCompletableFuture().get(20, SECONDS))
        .hasMessageContaining("502 Bad Gateway");
  }

  @Test
  void connectsDirectlyUnlessAnHttpProxyIsSelected() throws Exception {
    RawServer server = fixture.server(peer -> peer.ok(peer.readHead()));
    Proxy socks =
        new Proxy(Proxy.Type.SOCKS, InetSocketAddress.createUnresolved("127.0.0.1", server.port()));
    for (Proxy selected : List.of(Proxy.NO_PROXY, socks)) {
      ProxySelector selector =
          new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
              assertThat(uri).hasToString("http://127.0.0.1:" + server.port() + "/");
              return List.of(selected);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
          };
      Upstream upstream =
          fixture.transport.upstream(
              new UpstreamSettings(
                  "127.0.0.1",
                  server.port(),
                  HttpProtocol.HTTP_1,
                  null,
                  UpstreamFixture.CONNECT_TIMEOUT),
              new ProxySelection(() -> selector, "http", false),
              failure -> {});
      assertThat(send(upstream, request("GET", "/a", "")).text()).startsWith("GET /a HTTP/1.1");
    }
  }
}
