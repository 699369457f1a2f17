package io.actormesh.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the gateway in its own JVM, with the configuration from the manual. */
@Tag("extended")
@StartsJvms
class GatewayTest {

  private final JvmMesh mesh = JvmMesh.of(Gateway.class, 1);
  private final BlockingQueue<HttpExchange> held = new LinkedBlockingQueue<>();
  private HttpServer backend;
  @TempDir Path folder;

  @BeforeEach
  void startBackend() throws IOException {
    backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    backend.createContext("/", GatewayTest::echoPath);
    backend.createContext("/held", held::add);
    backend.start();
  }

  @AfterEach
  void stop() {
    mesh.close();
    backend.stop(0);
  }

  @Test
  void routesAppliesPoliciesAndDrains() throws Exception {
    String page = Files.readString(Path.of("../../docs/how-to/gateway.md"));
    String config =
        page.replaceFirst("(?s).*?```hocon\n(.*?)```.*", "$1")
            .replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:" + backend.getAddress().getPort());
    Files.writeString(folder.resolve("routes.conf"), config);
    Path file = Files.writeString(folder.resolve("gateway.conf"), "include \"routes.conf\"");
    JvmNode node = mesh.start(List.of(mesh.node("a").arguments(file.toString()))).get(0);

    assertThat(read(send(node, "API.example.com:80", "/billing/7"))).endsWith("path /7");
    assertThat(read(send(node, "www.example.com", "/billing/7"))).endsWith("path /billing/7");
    assertThat(read(send(node, "www.example.com", "/docs"))).endsWith("path /docs");
    assertThat(read(send(node, "example.org", "/billing/7")))
        .startsWith("HTTP/1.1 404")
        .contains("depend on the host", "example.org");
    assertThat(status("GET", node.adminUri("/ui/"), "")).isEqualTo(200);

    URI policy = node.adminUri("/mesh/v1/policies/billing");
    assertThat(status("PATCH", policy, "deadline = 50 ms")).isEqualTo(200);
    assertThat(read(send(node, "api.example.com", "/billing/held"))).startsWith("HTTP/1.1 504");

    Socket inFlight = send(node, "www.example.com", "/held/drain");
    HttpExchange exchange;
    do {
      exchange = requireNonNull(held.poll(60, SECONDS));
    } while (!exchange.getRequestURI().getPath().endsWith("drain"));
    node.sigterm();
    await().until(() -> !node.ready());
    echoPath(exchange);
    assertThat(read(inFlight)).endsWith("path /held/drain");
    assertThat(node.awaitEnd(JvmMesh.START_LIMIT)).isEqualTo(143);
  }

  @Tag("full")
  @Test
  void reloadsAChangedFileAndOnSighup() throws Exception {
    String route = "actormesh.ingress.proxy = [{ prefix = /, respond = %d }]";
    Path routes = Files.writeString(folder.resolve("routes.conf"), route.formatted(201));
    Path file = Files.writeString(folder.resolve("gateway.conf"), "include \"routes.conf\"");
    JvmNode node = mesh.start(List.of(mesh.node("a").arguments(file.toString()))).get(0);

    Files.writeString(routes, route.formatted(202));
    await().until(() -> status("GET", node.uri("/"), "") == 202);

    Files.writeString(routes, route.formatted(203) + "\n" + route.formatted(204));
    await().until(() -> node.log().contains("the previous routes remain in use"));
    assertThat(status("GET", node.uri("/"), "")).isEqualTo(202);

    Files.writeString(routes, route.formatted(205));
    await().until(() -> reloads(node) == 2);
    Program.of("sh", "-c", "kill -HUP " + node.pid()).run().assertSuccess();
    // A process that was started with nohup inherits that it ignores the signal.
    await().until(() -> reloads(node) == 3 || ignoresHangup(node));
    assertThat(status("GET", node.uri("/"), "")).isEqualTo(205);

    Path added = Files.writeString(folder.resolve("added.conf"), "actormesh.ingress.proxy = [");
    Files.writeString(file, "include \"added.conf\"");
    await().until(() -> node.log().contains("added.conf"));
    Files.writeString(added, route.formatted(206));
    await().until(() -> status("GET", node.uri("/"), "") == 206);
  }

  private static long reloads(JvmNode node) {
    return node.log().lines().filter(line -> line.contains("Reloaded the configuration")).count();
  }

  private static boolean ignoresHangup(JvmNode node) {
    return node.log().contains("SIGHUP is ignored");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"+=, 0, is valid", "=, 1, gateway.conf:2 replaces it"})
  void checkValidatesAFileWithoutStarting(String operator, int exitCode, String message)
      throws Exception {
    String route = "{ prefix = /%s, respond = 204 }";
    String second = operator.equals("=") ? "[" + route + "]" : route;
    Path file =
        Files.writeString(
            folder.resolve("gateway.conf"),
            ("actormesh.ingress.proxy = ["
                    + route
                    + "]\nactormesh.ingress.proxy "
                    + operator
                    + second)
                .formatted("a", "b"));

    JvmNode node = mesh.node("a").arguments("--check", file.toString()).launch();

    assertThat(node.awaitEnd(JvmMesh.START_LIMIT)).isEqualTo(exitCode);
    assertThat(node.log()).contains(message).doesNotContain("is ready");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "other.conf | '' | does not exist",
        "gateway.conf | include \"rules.conf\" | Cannot read the included file rules.conf",
        "gateway.conf | include file(\"rules.conf\") | Cannot read the included file rules.conf",
        "gateway.conf | '' | declares no route",
        "gateway.conf | actormesh { | gateway.conf: 1",
        "gateway.conf | actormesh.ingress.proxy = [{ prefix = /, service = a }] | is not declared"
      })
  void explainsWhyItCannotStart(String name, String config, String message) throws Exception {
    Files.writeString(folder.resolve("gateway.conf"), config);

    JvmNode node = mesh.node("a").arguments(folder.resolve(name).toString()).launch();

    assertThat(node.awaitEnd(JvmMesh.START_LIMIT)).isEqualTo(1);
    assertThat(node.log()).contains(message).doesNotContain("\tat ");
  }

  @Tag("full")
  @Test
  void readsIncludesOfAFileInTheWorkingDirectory() throws Exception {
    Files.writeString(folder.resolve("gateway.conf"), "include \"routes.conf\"");
    // The invalid route shows that the file was read, and ends the process before it opens a port.
    Files.writeString(
        folder.resolve("routes.conf"), "actormesh.ingress.proxy = [{ prefix = /, service = a }]");
    Program gateway =
        Program.java("-cp", System.getProperty("java.class.path"))
            .arguments(Gateway.class.getName(), "gateway.conf")
            .in(folder)
            .timeout(JvmMesh.START_LIMIT);

    assertThat(gateway.run().output()).contains("is not declared");
  }

  private static void echoPath(HttpExchange exchange) throws IOException {
    byte[] body = ("path " + exchange.getRequestURI().getPath()).getBytes(UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /** Sends a request on a socket, because the JDK's client cannot set the {@code Host} header. */
  private static Socket send(JvmNode node, String host, String path) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.uri("/").getPort());
    socket.setSoTimeout(60_000);
    String head = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(UTF_8));
    return socket;
  }

  private static String read(Socket socket) throws IOException {
    try (socket) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static int status(String method, URI uri, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofString(body)).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
  }
}
