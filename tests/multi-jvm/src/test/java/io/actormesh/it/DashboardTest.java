package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard of a real mesh in a real browser. */
@Tag("full")
@SharesBrowser
class DashboardTest {

  private static final String TOKEN = "a-token-for-the-test";

  private static final Map<String, String> PAGES =
      Map.of(
          "#/", "Overview",
          "#/services/pricing", "pricing",
          "#/nodes", "Nodes",
          "#/failures", "Failures",
          "#/consumers", "Consumers",
          "#/workflows", "Workflows",
          "#/check", "Check");

  private static final String NAME = "dashboard-test-" + ProcessHandle.current().pid();

  /**
   * A script that records the time at which the page first shows a node in red. It uses the wall
   * clock, which the page shares with the test.
   */
  private static final String RECORD_TIME_WHEN_RED =
      """
      name => {
        const red = `[data-node=${name}] .bad`;
        window.turnedRed = new Promise(resolve => {
          const check = () => document.querySelector(red) && resolve(Date.now());
          new MutationObserver(check)
            .observe(document.body, { subtree: true, childList: true, attributes: true });
        });
      }
      """;

  /**
   * A script that lists the controls that are too small to tap, and the inputs whose font is so
   * small that a phone would zoom in on them.
   */
  private static final String FIND_SMALL_CONTROLS =
      """
      [...document.querySelectorAll('button, nav a, label.check, input:not([type=checkbox]), textarea')]
        .filter(each => each.offsetHeight > 0)
        .filter(each => each.offsetHeight < 40
          || each.matches('input, textarea') && parseFloat(getComputedStyle(each).fontSize) < 16)
        .map(each => each.outerHTML)
      """;

  private static Browser browser;
  private static ShopMesh mesh;

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh = ShopMesh.start(NAME, TOKEN);
    assertThat(mesh.callWithoutReply(Shop.PAYMENTS)).failsWithin(Duration.ofSeconds(20));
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

  @AfterEach
  void assertNoErrorsOrExternalRequests() {
    List<String> errors = browser.errors();
    // Discard the recorded browser errors, so that they do not fail the next test.
    browser.discardErrors("");
    assertThat(errors).isEmpty();
    assertThat(browser.hosts()).containsExactly("127.0.0.1");
  }

  @Test
  void editedPolicyChangesRoutingAndCanBeRolledBack() throws Exception {
    try (Page page = dashboard("#/services/pricing", 1280, ColorScheme.LIGHT)) {
      Locator apply = page.locator("button:text-is('Apply')");
      page.locator("textarea").fill("routes = [{ to = \"version:3\", via = x }]");
      page.locator("button:text('Preview changes')").click();
      assertThat(page.locator(".findings .bad").first()).containsText("via");
      assertThat(apply).isDisabled();

      page.locator("textarea").fill("routes = [{ to = \"version:2.0\" }]");
      page.getByLabel("Your name").fill("ann");
      page.locator("button:text('Preview changes')").click();
      assertThat(page.locator(".findings ins").first()).containsText("version:2.0");
      apply.click();
      page.locator("dialog input").fill(TOKEN);
      page.keyboard().press("Enter");

      assertThat(page.locator("main > .notice.good")).containsText("active on 3 of 3 nodes");
      assertThat(page.locator(".revisions li")).hasCount(2);
      assertThat(page.locator(".revisions li").first()).containsText("ann");
      Map<String, Long> before = callsByVersion();
      mesh.buy(30);
      Map<String, Long> after = callsByVersion();
      assertThat(after.get("2.0") - before.get("2.0")).isEqualTo(30);
      assertThat(after.get("1.0")).isEqualTo(before.get("1.0"));

      page.locator("textarea").fill("");
      page.locator("button:text('Preview changes')").click();
      apply.click();
      assertThat(page.locator(".revisions li")).hasCount(3);
      page.getByLabel("Roll back to revision 1").click();
      page.locator("dialog button:text('Roll back')").click();
      assertThat(page.locator(".revisions li")).hasCount(4);
      assertThat(page.locator("textarea")).hasValue("routes = [{ to = \"version:2.0\" }]");
    }
    browser.discardErrors("401 (Unauthorized)");
    browser.discardErrors("422 (Unprocessable");
  }

  @Test
  void killedNodeTurnsRed() throws Exception {
    try (JvmMesh others = JvmMesh.of(ShopNode.class, 1);
        Page page = dashboard("", 1280, ColorScheme.LIGHT)) {
      killAndAwaitRed(page, others, "victim-1");

      // The node is still shown after it has been removed from the cluster.
      mesh.cluster().awaitMembers(3);
      assertThat(page.locator("[data-node=victim-1]")).containsText("lost");
      page.locator("nav a:text('Nodes')").click();
      assertThat(page.locator(".events li").first()).containsText("victim");
    }
  }

  /**
   * Starts a node in a new JVM, kills it, and prints the time until the page shows the node in red.
   */
  private static void killAndAwaitRed(Page page, JvmMesh others, String name) throws Exception {
    JvmNode victim =
        others
            .node(name)
            .env("MESH_SEEDS", "127.0.0.1:" + mesh.cluster().node(0).clusterPort())
            .jvm("-Dactormesh.cluster.name=" + NAME)
            .launch();
    victim.awaitReady(JvmMesh.START_LIMIT);
    assertThat(page.locator("[data-node=" + name + "] .good")).isVisible();
    mesh.cluster().awaitVisible("pricing", 4);
    mesh.buy(100);
    page.evaluate(RECORD_TIME_WHEN_RED, name);
    long killed = System.currentTimeMillis();
    victim.kill9();
    assertThat(page.locator("[data-node=" + name + "] .bad").first()).isVisible();
    double millis = ((Number) page.evaluate("turnedRed")).doubleValue() - killed;
    System.out.printf(Locale.ROOT, "RESULT a killed node is red after %.0f ms%n", millis);
  }

  @Test
  void failureShowsCandidateEndpoints() {
    try (Page page = dashboard("#/failures", 1280, ColorScheme.LIGHT)) {
      Locator failure = page.locator(".failures > li").filter(withText("payments")).first();
      assertThat(failure).containsText("MESH-DEADLINE");
      failure.locator("summary").click();
      assertThat(failure.locator(".record")).containsText("Candidates");
      assertThat(failure.locator(".record")).containsText("node-1/0");
    }
  }

  @Test
  void reportsUnresponsiveNodeAndKeepsLastData() {
    try (Page page = dashboard("", 1280, ColorScheme.LIGHT)) {
      page.route("**/mesh/v1/**", Route::abort);
      assertThat(page.locator(".connection .bad")).containsText("no response for");
      assertThat(page.locator("main [role=alert]").first()).hasText("The node is not responding.");
      assertThat(page.locator("main .notice").first()).containsText("Showing data from");
      assertThat(row(page, "pricing")).isVisible();
      page.unroute("**/mesh/v1/**");
      assertThat(page.locator(".connection .good")).containsText("connected to node-0");
    }
    browser.discardErrors("ERR_FAILED");
  }

  @Test
  void isOperableByKeyboard() {
    try (Page page = dashboard("", 1280, ColorScheme.DARK)) {
      page.keyboard().press("Tab");
      assertThat(page.locator(".skip")).isFocused();
      tabTo(page, page.locator(".graph a").filter(withText("inventory")));
      page.keyboard().press("Enter");
      assertThat(page.locator("h1")).hasText("inventory");
      assertThat(page.locator("main")).isFocused();

      tabTo(page, page.locator("textarea"));
      page.keyboard().type("deadline = 4 s");
      Locator preview = page.locator("button:text('Preview changes')");
      tabTo(page, preview);
      page.keyboard().press("Enter");
      assertThat(page.locator(".findings ins")).hasText("4 s");
      assertThat(preview).isFocused();
      Locator apply = page.locator("button:text-is('Apply')");
      tabTo(page, apply);
      page.keyboard().press("Enter");
      assertThat(page.locator("dialog input")).isFocused();
      assertThat(AccessibilityCheck.violations(page)).isEmpty();
      page.keyboard().press("Escape");
      assertThat(page.locator(".editor .bad")).containsText("admin token is required");
      assertThat(apply).isFocused();
      page.keyboard().press("Enter");
      assertThat(page.locator("dialog input")).isFocused();
      page.keyboard().type(TOKEN);
      page.keyboard().press("Enter");
      assertThat(page.locator("main > .notice.good")).containsText("active on 3 of 3 nodes");
      assertThat(page.locator("main > .notice.good")).isFocused();
      assertThat(AccessibilityCheck.violations(page)).isEmpty();

      tabBackTo(page, page.locator("nav a:text('Nodes')"));
      page.keyboard().press("Enter");
      Locator drain = page.locator("button[aria-label='Drain node-2']");
      tabTo(page, drain);
      page.keyboard().press("Enter");
      assertThat(page.locator("dialog")).containsText("Its process then exits");
      assertThat(AccessibilityCheck.violations(page)).isEmpty();
      page.keyboard().press("Escape");
      assertThat(drain).isFocused();
    }
    browser.discardErrors("401 (Unauthorized)");
  }

  @Test
  void isOperableByTouch() {
    try (Page page = dashboard("", 390, ColorScheme.LIGHT)) {
      page.locator(".graph a").filter(withText("payments")).tap();
      assertThat(page.locator("h1")).hasText("payments");
      Locator settings = page.locator("textarea");
      settings.tap();
      settings.fill("deadline = 5 s");
      page.locator("button:text('Preview changes')").tap();
      assertThat(page.locator(".findings ins").first()).hasText("5 s");
      page.locator("button:text-is('Apply')").tap();
      page.locator("dialog input").tap();
      page.keyboard().type(TOKEN);
      page.locator("dialog button:text('Continue')").tap();
      assertThat(page.locator("main > .notice.good")).containsText("active on 3 of 3 nodes");

      Browser.screenshot(page, "dashboard-service-on-a-phone");

      page.locator("nav a:text('Nodes')").tap();
      page.locator("button[aria-label='Drain node-2']").tap();
      assertThat(page.locator("dialog")).containsText("Its process then exits");
      page.locator("dialog button:text('Cancel')").tap();
      assertThat(page.locator("dialog")).hasCount(0);
      assertThat(page.evaluate("visualViewport.scale")).as("zoom level").isEqualTo(1);
    }
    browser.discardErrors("401 (Unauthorized)");
  }

  private static void tabTo(Page page, Locator target) {
    press(page, "Tab", target);
  }

  private static void tabBackTo(Page page, Locator target) {
    press(page, "Shift+Tab", target);
  }

  private static void press(Page page, String key, Locator target) {
    assertThat(target).isVisible();
    for (int i = 0; i < 60; i++) {
      if ((boolean) target.evaluate("e => e === document.activeElement")) {
        return;
      }
      page.keyboard().press(key);
    }
    assertThat(target).isFocused();
  }

  @ParameterizedTest
  @CsvSource({"1280, LIGHT", "1280, DARK", "390, LIGHT", "390, DARK"})
  void everyPageFitsViewportAndIsAccessible(int width, ColorScheme colors) throws Exception {
    mesh.buy(40);
    try (Page page = dashboard("", width, colors)) {
      PAGES.forEach(
          (path, title) -> {
            page.evaluate("path => { location.hash = path }", path);
            assertThat(page.locator("h1")).hasText(title);
            assertThat(page.locator("main .panel").last()).isVisible();
            assertThat(page.evaluate("document.documentElement.scrollWidth"))
                .as("page width of " + title)
                .isEqualTo(width);
            page.evaluate("document.querySelectorAll('details').forEach(d => d.open = true)");
            if (width < 600) {
              assertThat((List<?>) page.evaluate(FIND_SMALL_CONTROLS)).as(title).isEmpty();
            }
            assertThat(AccessibilityCheck.violations(page)).as(title).isEmpty();
          });
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void cardContentIsNotClippedAndDoesNotOverlap(int width) throws Exception {
    mesh.buy(10);
    JsonNode traffic = mesh.json("traffic");
    addServiceWithLongNames(traffic);
    try (Page page = browser.window(width, ColorScheme.LIGHT)) {
      RecordedResponses responses = RecordedResponses.of(page);
      for (int failures : List.of(0, 1)) {
        for (JsonNode service : traffic.path("services")) {
          ((ObjectNode) service.path("calls"))
              .put("callsPerSecond", 12_345)
              .put("failuresPerSecond", failures)
              .put("rejectedPerSecond", 0);
        }
        responses.record("traffic", traffic);
        page.navigate(mesh.uri("/ui/").toString());
        assertThat(page.locator(".card.caller")).hasText("Application code");
        assertThat(page.locator(".card").filter(withText("<0.1 % failed"))).hasCount(5 * failures);
        assertThat(CardLayoutCheck.problems(page)).isEmpty();
        Browser.screenshot(page, "dashboard-cards-" + width);
      }
    }
  }

  /** Adds a service with a long name and more endpoints than a card lists. */
  private static void addServiceWithLongNames(JsonNode traffic) {
    ObjectNode service = traffic.at("/services/0").deepCopy();
    service.put("name", "storefront-recommendations");
    ObjectNode endpoint = (ObjectNode) service.at("/places/0");
    ArrayNode endpoints = service.putArray("places");
    for (int i = 0; i < 8; i++) {
      endpoints.add(endpoint.deepCopy().put("endpoint", "storefront-7d9f8b6c54-x2kqp/" + i));
    }
    ((ArrayNode) traffic.path("services")).add(service);
  }

  @Test
  void followsPreferredColorScheme() {
    assertThat(backgroundColor(ColorScheme.LIGHT)).isNotEqualTo(backgroundColor(ColorScheme.DARK));
  }

  private static Object backgroundColor(ColorScheme colors) {
    try (Page page = dashboard("", 1280, colors)) {
      return page.evaluate("getComputedStyle(document.body).backgroundColor");
    }
  }

  @Test
  void reportsUnknownService() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/#/services/pricng").toString());
      assertThat(page.getByText("Service not found")).isVisible();
    }
    browser.discardErrors("404 (Not Found)");
  }

  @Test
  void securityHeadersForbidFramingAndForeignScripts() throws Exception {
    HttpResponse<String> page =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(mesh.uri("/ui/")).build(), BodyHandlers.ofString());
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("X-Frame-Options")).hasValue("DENY");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
        .doesNotContain("unsafe");
  }

  private static Map<String, Long> callsByVersion() throws Exception {
    Map<String, Long> calls = new TreeMap<>();
    for (JsonNode endpoint : mesh.json("services/pricing").path("endpoints")) {
      calls.merge(
          endpoint.path("version").asText(), endpoint.at("/calls/calls").asLong(), Long::sum);
    }
    return calls;
  }

  private static Page dashboard(String path, int width, ColorScheme colors) {
    Page page = browser.window(width, colors);
    page.navigate(mesh.uri("/ui/" + path).toString());
    assertThat(page.locator("main .panel").first()).isVisible();
    return page;
  }

  private static Locator row(Page page, String name) {
    return page.locator("tr[data-row='" + name + "']");
  }

  private static Locator.FilterOptions withText(String text) {
    return new Locator.FilterOptions().setHasText(text);
  }
}
