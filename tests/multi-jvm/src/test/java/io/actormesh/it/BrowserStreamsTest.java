package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code EventSource} and {@code WebSocket} in Chromium. */
@Tag("full")
@SharesBrowser
class BrowserStreamsTest {

  private static final String KEY = "key-of-the-browser";
  private static final String COUNT = "/numbers/count?last=3&padding=0&forEver=false";

  /** A script that opens a stream and resolves to its first message, or to "failed" on an error. */
  private static final String FIRST_MESSAGE =
      """
      ([kind, url, protocols]) => new Promise(resolve => {
        const stream = kind === "events" ? new EventSource(url) : new WebSocket(url, protocols);
        stream.onmessage = message => { resolve(message.data); stream.close(); };
        stream.onerror = () => { resolve("failed"); stream.close(); };
      })
      """;

  private static Browser browser;
  private static MeshCluster mesh;

  private Page page;

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .environment(
                index -> Map.of("BROWSER_KEY", KEY, "MESH_SERVICES", index == 0 ? "none" : "all"))
            .config(
                """
                actormesh.services.default.throttle.fail-fast-after = 100 ms
                actormesh.ingress {
                  stream.retry = 100 ms
                  cors.origins = ["*"]
                  auth {
                    required = on
                    api-keys.keys.browser.environment = BROWSER_KEY
                    browser { cookie = session, query-parameter = token, subprotocol = on }
                  }
                }
                """)
            .each(
                (node, index) ->
                    node.host(Numbers.CONTRACT, () -> Numbers.create("node-" + index))
                        .expose(
                            Numbers.CONTRACT,
                            http -> http.get("/numbers/count", Numbers.Count.class)))
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() {
    page = browser.window(1280, ColorScheme.LIGHT);
    page.navigate(url("http", "/openapi.json"));
  }

  @AfterEach
  void close() {
    page.context().close();
  }

  private static String url(String scheme, String path) {
    return mesh.uri(mesh.node(0), path).toString().replaceFirst("^http", scheme);
  }

  private String events(String path) {
    return String.valueOf(page.evaluate(FIRST_MESSAGE, List.of("events", url("http", path))));
  }

  private String socket(String path, String... protocols) {
    return String.valueOf(
        page.evaluate(FIRST_MESSAGE, List.of("socket", url("ws", path), List.of(protocols))));
  }

  private void logIn() {
    page.context().addCookies(List.of(new Cookie("session", KEY).setUrl(url("http", "/"))));
  }

  @Test
  void streamsWithoutValidCredentialsFail() {
    assertThat(List.of(events(COUNT), socket(COUNT), events(COUNT + "&token=wrong")))
        .containsOnly("failed");
  }

  @Test
  void tokenIsAcceptedInQuery() {
    assertThat(events(COUNT + "&token=" + KEY)).contains("\"value\":1");
    assertThat(socket(COUNT + "&token=" + KEY, "json")).contains("\"value\":1");
  }

  @Test
  void tokenIsAcceptedAsSubprotocol() {
    assertThat(socket(COUNT, "json", "bearer." + KEY)).contains("\"value\":1");
    assertThat(socket(COUNT, "bearer." + KEY)).contains("\"value\":1");
  }

  @Test
  void cookieIsAcceptedOnlyFromSameOrigin() {
    logIn();
    assertThat(events(COUNT)).contains("\"value\":1");
    assertThat(socket(COUNT)).contains("\"value\":1");

    // Cookies are not scoped by port, so the browser also sends the session cookie from a page on
    // the admin port.
    page.navigate("http://127.0.0.1:" + mesh.node(0).adminPort() + "/health/live");

    assertThat(socket(COUNT)).isEqualTo("failed");
    assertThat(socket(COUNT + "&token=" + KEY)).contains("\"value\":1");
  }

  @Test
  void eventSourceResumesAfterOnlyHostRestarts() {
    logIn();
    page.evaluate(
        """
        url => {
          window.seen = "";
          const events = new EventSource(url);
          events.onmessage = events.onerror = event => window.seen += event.data ?? "";
        }
        """,
        url("http", COUNT));
    page.waitForFunction("seen.includes('node-')");

    MeshNode host = mesh.nodes().get(mesh.nodes().size() - 1);
    mesh.drain(host);
    page.waitForFunction("seen.includes('MESH-NO-ROUTE')");
    page.evaluate("seen = ''");
    var unused = mesh.start();

    page.waitForFunction("seen.includes('\"value\":1')");
  }
}
