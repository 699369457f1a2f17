package io.actormesh.testkit;

import static io.actormesh.testkit.WebApplication.header;
import static io.actormesh.testkit.WebApplication.readHead;
import static io.actormesh.testkit.WebApplication.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the same requests to a web application through the ingress and through nginx. */
@Tag("full")
@Needs("proxies")
class ProxyVersusNginxTest {

  private static final String MESH =
      """
      actormesh.external.app.endpoints = [{ address = "127.0.0.1:%d" }]
      actormesh.ingress {
        auth.jwt { jwks = "%s", issuer = "https://login.test", audience = [shop] }
        proxy = [
          { prefix = "/app", service = app, strip-prefix = on, verify-authorization = off }
          { prefix = "/site", service = app, strip-prefix = on, preserve-host = on }
        ]
      }
      """;

  private static final String NGINX =
      """
      daemon off; master_process off; pid nginx.pid; events {}
      http {
        access_log off; client_body_temp_path a; proxy_temp_path b; fastcgi_temp_path c; uwsgi_temp_path d; scgi_temp_path e;
        server {
          listen 127.0.0.1:%1$d; proxy_http_version 1.1;
          location /app/ { proxy_pass http://127.0.0.1:%2$d/; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection; }
          location /site/ { proxy_pass http://127.0.0.1:%2$d/; proxy_set_header Host $http_host; }
        }
      }
      """;

  private static final String UPGRADE =
      "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Protocol: chat";

  @TempDir static Path folder;
  private static WebApplication application;
  private static MeshCluster mesh;
  private static RunningProgram nginx;
  private static int meshPort;
  private static int nginxPort;

  @BeforeAll
  static void start() throws IOException, JOSEException {
    Optional<Path> program = InstalledServers.findExecutable("nginx", "proxies/usr/sbin");
    Prerequisites.require(program.isPresent(), "nginx");
    application = new WebApplication();
    String keySet = new JWKSet(new ECKeyGenerator(Curve.P_256).generate()).toString();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                MESH.formatted(
                    application.port(), Files.writeString(folder.resolve("jwks"), keySet)))
            .start();
    meshPort = mesh.uri("/").getPort();
    nginxPort = UnusedPorts.next();
    Path config =
        Files.writeString(
            folder.resolve("nginx.conf"), NGINX.formatted(nginxPort, application.port()));
    nginx =
        Program.of(program.orElseThrow(), "-e", "nginx.log")
            .arguments("-p", folder.toString(), "-c", config.toString())
            .start();
    await()
        .ignoreExceptions()
        .until(() -> send(nginxPort, "GET /app/", "Accept: */*").startsWith("200"));
  }

  @AfterAll
  static void stop() throws IOException {
    if (nginx != null) {
      nginx.kill();
      mesh.close();
      application.close();
    }
  }

  private static Socket open(int port, String request, String headers) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(30_000);
    String body = request.startsWith("P") ? "Content-Length: 3\r\n\r\na=1" : "\r\n";
    write(
        socket.getOutputStream(),
        (request + " HTTP/1.1\r\nHost: PUBLIC\r\n" + headers + "\r\n" + body)
            .replace("PUBLIC", "shop.test:" + port));
    return socket;
  }

  /** Returns the status, the headers that matter to a browser, and the body of a success. */
  private static String send(int port, String request, String headers) throws IOException {
    try (Socket socket = open(port, request, headers)) {
      String head = readHead(socket.getInputStream());
      String status = head.substring(9, 12);
      String body =
          status.equals("200")
              ? new String(
                  socket
                      .getInputStream()
                      .readNBytes(Integer.parseInt(header(head, "Content-Length"))),
                  ISO_8859_1)
              : "";
      return Stream.of(
              status,
              header(head, "Location"),
              header(head, "Refresh"),
              header(head, "Set-Cookie"),
              header(head, "WWW-Authenticate").split(" ", 2)[0],
              body)
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(" "))
          .replace("shop.test:" + port, "PUBLIC");
    }
  }

  /** The last column has nginx's result if it differs. The manual explains each difference. */
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /app/items                 | Accept: */*             | 308 http://PUBLIC/app/items/ |
          GET /app/refresh               | Accept: */*             | 200 5; url=http://PUBLIC/app/next | 200 5; url=/app/next
          GET /app/away?https://sso.test | Accept: */*             | 302 https://sso.test |
          GET /app/away?/login           | Accept: */*             | 302 /login |
          POST /app/form                 | Origin: http://PUBLIC   | 403 |
          POST /site/form                | Origin: http://PUBLIC   | 303 http://PUBLIC/done s=1; Path=/ |
          GET /app/private               | Accept: */*             | 401 Basic |
          GET /app/private               | Authorization: Basic eA | 200 Basic eA |
          GET /app/private               | Authorization: Bearer x | 200 Bearer x |
          GET /app/a?q=100%              | Accept: */*             | 200 GET /a?q=100% |
          GET /app/a?q=50%off            | Accept: */*             | 200 GET /a?q=50%off |
          GET /app/100%                  | Accept: */*             | 400 |
          PURGE /app/a                   | Accept: */*             | 200 PURGE /a |
          PROPFIND /app/a                | Content-Type: xml       | 200 PROPFIND /a xml |
          GET /app/a                     | Upgrade: websocket      | 200 GET /a |
          GET /app/wait?5500             | Accept: */*             | 200 0 bytes |
          GET /app/relative              | Accept: */*             | 301 /app/relative/ | 301 /relative/
          GET /site/items                | Accept: */*             | 308 http://PUBLIC/site/items/ | 308 http://PUBLIC/items/
          GET /site/private              | Authorization: Basic eA | 401 Bearer | 200 Basic eA
          GET /app/a/../b                | Accept: */*             | 400 | 200 GET /b
          GET /app/a%2Fb//c              | Accept: */*             | 200 GET /a%2Fb//c | 200 GET /a/b/c
          GET /app                       | Accept: */*             | 200 GET / | 301 http://PUBLIC/app/
          delete /app/a                  | Accept: */*             | 501 | 400
          """)
  void respondsLikeNginx(String request, String header, String expected, @Nullable String ofNginx)
      throws Exception {
    FutureTask<String> throughNginx = new FutureTask<>(() -> send(nginxPort, request, header));
    new Thread(throughNginx).start();
    assertThat(send(meshPort, request, header)).isEqualTo(expected);
    assertThat(throughNginx.get()).isEqualTo(ofNginx == null ? expected : ofNginx);
  }

  @Test
  void webSocketCarriesBytesUntilTheClientCloses() throws Exception {
    byte[] data = new byte[8 << 20];
    new Random(1).nextBytes(data);
    for (int port : List.of(meshPort, nginxPort)) {
      int closed = application.closedTunnels.get();
      try (Socket socket = open(port, "GET /app/socket", UPGRADE)) {
        InputStream in = socket.getInputStream();
        assertThat(readHead(in).toLowerCase(Locale.ROOT))
            .contains(" 101 ", "upgrade: websocket", "connection: upgrade", "protocol: chat");
        new Thread(
                new FutureTask<>(
                    () -> {
                      socket.getOutputStream().write(data);
                      return true;
                    }))
            .start();
        assertThat(in.readNBytes(5)).asString(ISO_8859_1).isEqualTo("hello");
        assertThat(Arrays.mismatch(in.readNBytes(data.length), data)).isNegative();
      }
      await().until(() -> application.closedTunnels.get() > closed);
    }
  }

  @Test
  void webSocketDeliversTheLastBytesOfTheSideThatCloses() throws IOException {
    try (Socket socket = open(meshPort, "GET /app/goodbye", UPGRADE)) {
      assertThat(socket.getInputStream().readAllBytes())
          .asString(ISO_8859_1)
          .endsWith("\r\n\r\nhello");
    }
    try (Socket socket = open(meshPort, "GET /app/socket", UPGRADE)) {
      readHead(socket.getInputStream());
      write(socket.getOutputStream(), "bye");
      socket.shutdownOutput();
      assertThat(socket.getInputStream().readAllBytes()).asString(ISO_8859_1).isEqualTo("hellobye");
    }
  }

  @Test
  void otherRoutesStayStrict() throws IOException {
    assertThat(send(meshPort, "GET /openapi.json?q=100%", "Accept: */*")).isEqualTo("400");
    assertThat(send(meshPort, "PURGE /other", "Accept: */*")).isEqualTo("501");
  }
}
