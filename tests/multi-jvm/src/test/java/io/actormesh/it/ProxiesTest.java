package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the configurations in {@code docs/reference/http.md} with real nginx and HAProxy processes
 * in front of two nodes.
 */
@Tag("full")
@Needs("proxies")
class ProxiesTest {

  private static final Path PAGE = Path.of("../../docs/reference/http.md");
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @RegisterExtension final CapturedLogs accessLog = CapturedLogs.of("actormesh.access");
  @TempDir Path folder;
  private final List<MeshNode> nodes = new ArrayList<>();
  private int port;
  private @Nullable RunningProgram proxy;

  @BeforeEach
  void start() throws IOException {
    nodes.add(node("a"));
    nodes.add(node("b"));
    port = UnusedPorts.next();
  }

  @AfterEach
  void stop() {
    if (proxy != null) {
      proxy.close();
    }
    nodes.forEach(node -> node.kill().toCompletableFuture().orTimeout(30, SECONDS).join());
  }

  @Test
  void nginxProxiesRequestsWebSocketsAndDashboard() throws Exception {
    runNginx(documentedConfig("```nginx"));

    assertThat(servers(20)).containsExactlyInAnyOrder("a", "b");
    assertThat(readWebSocketValues()).containsExactly("1", "2", "3");
    assertThat(Http.get(uri("/mesh-a/ui/"))).contains("<html");
    assertThat(Http.json(uri("/mesh-a/mesh/v1/nodes")).path("nodes")).hasSize(1);

    nodes.get(0).drain().toCompletableFuture().orTimeout(30, SECONDS).join();
    assertThat(servers(20)).containsExactly("b");
  }

  @Test
  void dashboardReadsAndWritesUnderAPathPrefix() throws Exception {
    runNginx(documentedConfig("```nginx"));
    try (Browser browser = Browser.open();
        Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(uri("/mesh-a/").toString());
      assertThat(page.locator(".totals")).isVisible();
      page.locator("tr[data-row=probe] a").click();
      Browser.applyPolicy(page, "deadline = 4 s");

      assertThat(page.url()).isEqualTo(uri("/mesh-a/ui/#/services/probe").toString());
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void haproxyRemovesDrainingNodeBeforeItStopsResponding() throws Exception {
    runHaproxy(documentedConfig("```haproxy"));

    assertThat(servers(20)).containsExactlyInAnyOrder("a", "b");
    var drained = nodes.get(0).drain().toCompletableFuture();
    Set<String> respondingNodes = ConcurrentHashMap.newKeySet();
    while (!drained.isDone()) {
      // The test fails if any of these requests is lost.
      respondingNodes.add(servingNode());
    }
    assertThat(respondingNodes).contains("b");
    assertThat(servers(20)).containsExactly("b");
  }

  @Test
  void h2cUpgradeDoesNotTunnelThroughNginx() throws Exception {
    runNginx(
        """
        server {
          listen 80;
          location / {
            proxy_pass http://127.0.0.1:%d;
            proxy_http_version 1.1;
            proxy_set_header Upgrade $http_upgrade;
            proxy_set_header Connection $http_connection;
          }
        }
        """
            .replace("%d", Integer.toString(nodes.get(0).httpPort().orElseThrow())));

    String status =
        statusLine(
            "127.0.0.1",
            """
            GET /openapi.json HTTP/1.1\r
            Host: shop\r
            Connection: Upgrade, HTTP2-Settings\r
            Upgrade: h2c\r
            HTTP2-Settings: AAMAAABk\r
            \r
            """);

    assertThat(status).isEqualTo("HTTP/1.1 200 OK");
  }

  @ParameterizedTest
  @ValueSource(strings = {"send-proxy", "send-proxy-v2"})
  void haproxyPassesTheClientAddressWithTheProxyProtocol(String version) throws Exception {
    Prerequisites.requireLoopbackRange();
    runHaproxy(
        documentedConfig("## PROXY protocol.*?```haproxy").replace("send-proxy-v2", version));

    String status = statusLine("127.0.0.7", "GET /missing HTTP/1.1\r\nHost: shop\r\n\r\n");

    assertThat(status).isEqualTo("HTTP/1.1 404 Not Found");
    accessLog.awaitMessage("127.0.0.7");
  }

  private String statusLine(String from, String request) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (Socket socket = new Socket(loopback, port, InetAddress.getByName(from), 0)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .readLine();
    }
  }

  private void runNginx(String servers) throws IOException {
    String main =
        "daemon off; worker_processes 1; user root; pid nginx.pid; error_log nginx.log;"
            + " events {} http { access_log off;"
            + " client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;"
            + " uwsgi_temp_path uwsgi; scgi_temp_path scgi;\n"
            + servers.replace("listen 80;", "listen 127.0.0.1:" + port + ";")
            + "}\n";
    Path file = Files.writeString(folder.resolve("nginx.conf"), main);
    run("nginx", "-e", "nginx.log", "-p", folder.toString(), "-c", file.toString());
  }

  private void runHaproxy(String configuration) throws IOException {
    String text = configuration.replace("bind :80", "bind 127.0.0.1:" + port);
    run("haproxy", "-db", "-f", Files.writeString(folder.resolve("haproxy.cfg"), text).toString());
  }

  private MeshNode node(String name) {
    Config config =
        ConfigFactory.parseString(
                """
                actormesh {
                  node.name = %s
                  cluster { name = alone-%s, host = "127.0.0.1", port = 0 }
                  link.port = 0
                  ingress { port = 0, trusted-proxies = [127.0.0.1] }
                  ingress.access.rules = [{ allow = [anyone], routes = ["*"] }]
                  ingress.access-log.enabled = on
                  admin.port = 0
                  drain.quiet-period = 2 s
                }
                pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
                """
                    .formatted(name, name))
            .withFallback(ConfigFactory.parseResources("it.conf"))
            .withFallback(ConfigFactory.load())
            .resolve();
    return ProbeNode.builder(name).config(config).environment(Map.of()).start();
  }

  /**
   * Returns a configuration block from the page, with its addresses replaced by those of the test
   * nodes.
   */
  private String documentedConfig(String opening) throws IOException {
    Matcher block =
        Pattern.compile(opening + "\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
    assertThat(block.find()).isTrue();
    String text = block.group(1);
    for (int i = 0; i < nodes.size(); i++) {
      MeshNode node = nodes.get(i);
      String host = "10.0.0." + (i + 1);
      text =
          text.replace(host + ":8080 port 7626", host + ":8080 port " + node.adminPort())
              .replace(host + ":8080", "127.0.0.1:" + node.httpPort().orElseThrow())
              .replace(host + ":7626", "127.0.0.1:" + node.adminPort());
    }
    return text;
  }

  private void run(String name, String... arguments) {
    Path program =
        InstalledServers.findExecutable(name, "proxies/usr/sbin").orElse(Path.of("missing"));
    Prerequisites.require(Files.isExecutable(program), name);
    proxy =
        InstalledServers.withLibraries(program)
            .arguments(arguments)
            .in(folder)
            .log(folder.resolve("out"))
            .start();
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> Http.post(uri("/probe/look"), "{\"millis\":0}").status() == 200);
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private Set<String> servers(int requests) throws IOException {
    Set<String> servers = ConcurrentHashMap.newKeySet();
    for (int i = 0; i < requests; i++) {
      servers.add(servingNode());
    }
    return servers;
  }

  private String servingNode() throws IOException {
    Http.Response response = Http.post(uri("/probe/look"), "{\"millis\":0}");
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.body().replaceAll("(?s).*\"by\":\"([^\"/]*).*", "$1");
  }

  /** Reads a stream of numbers over a WebSocket, as a browser would, and returns the values. */
  private List<String> readWebSocketValues() throws Exception {
    List<String> values = new CopyOnWriteArrayList<>();
    HttpClient client = HttpClient.newHttpClient();
    WebSocket socket =
        client
            .newWebSocketBuilder()
            .header("Origin", "http://127.0.0.1:" + port)
            .buildAsync(
                URI.create(
                    "ws://127.0.0.1:" + port + "/numbers/count?last=3&padding=0&forEver=false"),
                new WebSocket.Listener() {
                  @Override
                  public @Nullable CompletionStage<?> onText(
                      WebSocket from, CharSequence text, boolean last) {
                    values.add(text.toString().replaceAll(".*\"value\":(\\d+).*", "$1"));
                    from.request(1);
                    return null;
                  }
                })
            .orTimeout(20, SECONDS)
            .join();
    await().atMost(TIMEOUT).until(() -> values.size() == 3);
    socket.abort();
    return values;
  }
}
