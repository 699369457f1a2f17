package io.actormesh.runtime.external.http;

import static io.actormesh.runtime.external.http.Reply.request;
import static io.actormesh.runtime.external.http.Reply.send;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class UpstreamTlsTest {

  @TempDir static Path folder;
  private static OpenSsl openSsl;

  @RegisterExtension final UpstreamFixture fixture = new UpstreamFixture();

  @BeforeAll
  static void createCertificates() throws Exception {
    openSsl = OpenSsl.in(folder);
    openSsl.authority("ca");
    openSsl.signed("ca", "server", "/CN=server", "subjectAltName=DNS:billing");
    openSsl.signed("ca", "first", "/CN=first", "");
    openSsl.signed("ca", "second", "/CN=second", "");
  }

  private static CredentialFiles files(@Nullable String name) {
    return new CredentialFiles(
        Optional.ofNullable(name).map(file -> openSsl.file(file + ".pem")),
        Optional.ofNullable(name).map(file -> openSsl.file(file + ".key")),
        Optional.of(openSsl.file("ca.pem")),
        false);
  }

  private static SSLContext serverContext() throws Exception {
    return Credentials.read(files("server"), InstantSource.system().instant()).context();
  }

  private Upstream upstream(
      int port, HttpProtocol protocol, String serverName, @Nullable String client) {
    UpstreamTls tls =
        UpstreamTls.load(
            "test",
            new ClientFiles(files(client), Duration.ofMillis(1)),
            ForkJoinPool.commonPool());
    return fixture.transport.upstream(
        new UpstreamSettings(
            "127.0.0.1", port, protocol, tls, serverName, UpstreamFixture.CONNECT_TIMEOUT, 4));
  }

  /** Starts an HTTP/1.1 server that responds with the SNI name and the client's subject. */
  private int httpsServer() throws Exception {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(serverContext()) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters ssl = getSSLContext().getDefaultSSLParameters();
            ssl.setNeedClientAuth(true);
            parameters.setSSLParameters(ssl);
          }
        });
    server.createContext(
        "/",
        http -> {
          var session = (ExtendedSSLSession) ((HttpsExchange) http).getSSLSession();
          var name = (SNIHostName) session.getRequestedServerNames().get(0);
          http.sendResponseHeaders(200, 0);
          http.getResponseBody()
              .write((name.getAsciiName() + " " + session.getPeerPrincipal()).getBytes(ISO_8859_1));
          http.close();
        });
    server.start();
    AutoCloseable unused = fixture.closeLater(() -> server.stop(0));
    return server.getAddress().getPort();
  }

  @Test
  void tunnelsTlsThroughAnHttpProxy() throws Exception {
    int port = httpsServer();
    RawServer proxy =
        fixture.server(
            peer -> {
              assertThat(peer.readHead()).startsWith("CONNECT billing:443 HTTP/1.1");
              Socket client = peer.socket();
              try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                peer.write("HTTP/1.1 200 Connection established\r\n\r\n");
                var unused =
                    ForkJoinPool.commonPool()
                        .submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
                client.getInputStream().transferTo(server.getOutputStream());
              }
            });
    ProxySelector selector =
        ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port()));
    UpstreamTls tls =
        UpstreamTls.load(
            "test", new ClientFiles(files("first"), Duration.ofHours(1)), Runnable::run);
    Upstream upstream =
        fixture.transport.upstream(
            new UpstreamSettings(
                "billing.invalid",
                443,
                HttpProtocol.NEGOTIATE,
                tls,
                "billing",
                UpstreamFixture.CONNECT_TIMEOUT,
                4),
            new ProxySelection(() -> selector, "https", false),
            failure -> {});
    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("billing CN=first");
  }

  @Test
  void fallsBackToHttp1AndPresentsTheRenewedClientCertificate() throws Exception {
    openSsl.replace("client.pem", "first.pem");
    openSsl.replace("client.key", "first.key");
    Upstream upstream = upstream(httpsServer(), HttpProtocol.NEGOTIATE, "billing", "client");
    assertThat(send(upstream, request("GET", "/", "")).text()).isEqualTo("billing CN=first");

    openSsl.replace("client.pem", "second.pem");
    openSsl.replace("client.key", "second.key");

    await().until(() -> send(upstream, request("GET", "/", "")).text().equals("billing CN=second"));
  }

  @Test
  void negotiatesHttp2() throws Exception {
    int port = EchoServer.start(fixture.loops, serverContext());
    Upstream upstream = upstream(port, HttpProtocol.NEGOTIATE, "billing", null);

    assertThat(send(upstream, request("POST", "/", "hello")).text()).isEqualTo("hello");
  }

  @Test
  void handshakeFailuresHaveNotStarted() throws Exception {
    int port = httpsServer();
    UpstreamRequest post = request("POST", "/", "");

    assertThat(
            send(upstream(port, HttpProtocol.HTTP_1, "other", "first"), post)
                .fails(Kind.CONNECT, false))
        .hasMessageContaining("other");
    assertThat(
            send(upstream(port, HttpProtocol.HTTP_2, "billing", "first"), post)
                .fails(Kind.CONNECT, false))
        .hasMessageContaining("ALPN");
  }

  @Test
  void rejectedClientCertificateHasNotStarted() throws Exception {
    SSLContext context = serverContext();
    RawServer server =
        fixture.server(
            peer -> {
              var socket =
                  (SSLSocket) context.getSocketFactory().createSocket(peer.socket(), null, false);
              socket.setNeedClientAuth(true);
              try {
                socket.startHandshake();
              } catch (IOException rejected) {
                peer.awaitClose();
              }
            });

    send(upstream(server.port(), HttpProtocol.HTTP_1, "billing", null), request("POST", "/", ""))
        .fails(Kind.CONNECT, false);
  }
}
