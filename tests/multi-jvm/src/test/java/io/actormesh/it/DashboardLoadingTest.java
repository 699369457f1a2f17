package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the dashboard loads data and asks for a token, and the layout of its overview. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
@SharesBrowser
class DashboardLoadingTest {

  private static final String TOKEN = "a-token-for-the-test";

  private static Browser browser;
  private static ShopMesh mesh;

  @BeforeAll
  static void start() throws Exception {
    browser = Browser.open();
    mesh = ShopMesh.start("dashboard-loading", TOKEN);
    // Concurrent calls to a cold JVM could be shed, which would change the counts.
    for (int i = 0; i < 25; i++) {
      mesh.buy(1);
    }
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

  /** Runs last, so that the rates of the last 10 s drop to zero during the other tests. */
  @Test
  @Order(Integer.MAX_VALUE)
  void pageThatIsOpenedLaterShowsTheCallsOfAllNodesInTheLastMinutes() {
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> mesh.json("traffic").at("/calls/callsPerSecond").asDouble() == 0);
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/").toString());
      assertThat(page.locator(".strip .figure").first()).containsText("last 10 s");
      assertThat(page.locator(".totals")).hasText("101 calls, 1 failed");
      Browser.screenshot(page, "dashboard-later");

      page.locator("tr[data-row=pricing] a").click();
      assertThat(page.locator(".totals")).hasText("25 calls, 0 failed");
    }
  }

  @Test
  void interruptedFirstRequestIsRetried() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.route("**/mesh/v1/policies/**", Route::abort);
      page.navigate(mesh.uri("/ui/#/services/pricing").toString());
      assertThat(page.getByText("Retrying every second.").first()).isVisible();
      page.unroute("**/mesh/v1/policies/**");
      assertThat(page.locator("textarea")).isVisible();
      assertThat(page.locator(".panel:not(:has(.age))")).hasCount(0);
    }
  }

  @Test
  void redactedFailuresAskForATokenUntilOneIsValid() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/#/failures").toString());
      Locator enter = page.locator("button:text-is('Enter token')");
      enter.click();
      Browser.enterToken(page, "a-token-for…");
      assertThat(page.locator("dialog")).containsText("The token contains \"…\"");
      Browser.enterToken(page, "a-token-that-is-wrong");
      enter.click();
      Browser.enterToken(page, TOKEN);

      assertThat(enter).hasCount(0);
      assertThat(page.locator("main")).containsText("MESH-DEADLINE");
      assertThat(page.locator("main")).not().containsText("require an admin token");
    }
  }

  @Test
  void malformedUrlShowsAPage() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/") + "#/services/50%");
      assertThat(page.locator("h1")).hasText("50%");
      page.navigate(mesh.uri("/ui/") + "#/50%");
      assertThat(page.getByText("Page not found")).isVisible();
      for (String route : List.of("services/..", "services/%2E", "workflows/../a", "consumers/.")) {
        page.navigate(mesh.uri("/ui/") + "#/nodes");
        assertThat(page.locator("h1")).hasText("Nodes");
        page.navigate(mesh.uri("/ui/") + "#/" + route);
        assertThat(page.getByText("Page not found")).isVisible();
      }
    }
  }

  @Test
  void outageIsReportedOnce() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/#/services/pricing").toString());
      assertThat(page.locator("textarea")).isVisible();
      page.route("**/mesh/v1/**", Route::abort);
      assertThat(page.locator(".connection"))
          .containsText(Pattern.compile("no response for [4-9]"));
      assertThat(page.getByText("The node is not responding.")).hasCount(1);
    }
  }

  @Test
  void timelineIsInTimeOrder() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(mesh.uri("/ui/#/nodes").toString());
      Locator times = page.locator(".events time");
      assertThat(times.first()).isVisible();
      List<Instant> shown =
          times.all().stream().map(time -> Instant.parse(time.getAttribute("datetime"))).toList();
      assertThat(shown).isSortedAccordingTo((a, b) -> b.compareTo(a));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void deepGraphFitsAndListsUnusedServicesLast(int width) throws Exception {
    JsonNode traffic = mesh.json("traffic");
    ObjectNode service = (ObjectNode) traffic.at("/services/0");
    ObjectNode edge = (ObjectNode) traffic.at("/edges/0");
    String caller = "pricing";
    for (String name : List.of("taxes", "rates", "ledger", "archive", "backup")) {
      ((ArrayNode) traffic.path("services")).add(service.deepCopy().put("name", name));
      if (!name.equals("backup")) {
        ((ArrayNode) traffic.path("edges"))
            .add(edge.deepCopy().put("from", "service:" + caller).put("to", name));
      }
      caller = name;
    }
    try (Page page = browser.window(width, ColorScheme.LIGHT)) {
      RecordedResponses.of(page).record("traffic", traffic);
      page.navigate(mesh.uri("/ui/").toString());
      assertThat(page.locator(".drawing a.card")).hasCount(8);
      assertThat(page.locator(".card strong").last()).hasText("backup");
      Browser.screenshot(page, "dashboard-graph-" + width);
      assertThat(page.locator(".graph").evaluate("graph => graph.scrollWidth - graph.clientWidth"))
          .isEqualTo(0);
      assertThat(CardLayoutCheck.problems(page)).isEmpty();
    }
  }
}
