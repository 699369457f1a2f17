package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard's consumer pages in a real browser, with prepared API responses. */
@Tag("full")
@SharesBrowser
class DashboardConsumersTest {

  private static final String LIST =
      """
      {"missing":{},"consumers":[
        {"name":"topic:a/b","service":"orders","pendingEvents":12,"oldestPendingMs":180000,
         "failingKeys":1,"runningOn":["a"],"missingOn":[],"status":"failing","actions":["retry"]},
        {"name":"unused","service":"orders","pendingEvents":3,"oldestPendingMs":9000,
         "failingKeys":0,"runningOn":[],"missingOn":["a"],"status":"not running",
         "actions":["retire"]}]}
      """;

  private static final String DETAILS =
      """
      {"next":"","failures":[{"key":"<b>a&b</b>","sequenceNumber":7,"attempts":3,
        "status":"failing","actions":["retry","skip"],
        "nextAttempt":"2030-01-01T12:00:08Z","error":"Invalid address: <i>none</i>"}]}
      """;

  private static Browser browser;
  private static MeshCluster mesh;

  private final List<String> changes = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh = MeshCluster.builder().nodes(1).each((node, index) -> {}).start();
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

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void failingKeyIsShownAsTextAndCanBeRetriedAndSkipped(int width) {
    try (Page page = open("topic:a/b", width)) {
      assertThat(page.locator("table[aria-label='Failing keys'] tbody"))
          .containsText(Pattern.compile("<b>a&b</b>.*Invalid address: <i>none</i>"));
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
      assertThat(AccessibilityCheck.violations(page)).isEmpty();
      Browser.screenshot(page, "dashboard-consumer-" + width);

      page.locator("button:text-is('Retry')").click();
      assertThat(page.getByText("Retrying event 7")).isVisible();
      page.locator("button:text-is('Skip')").click();
      page.locator("dialog button.danger").click();
      assertThat(page.getByText("Skipped event 7")).isVisible();
    }
    assertThat(changes)
        .containsExactly(
            "topic%3Aa%2Fb/retry?key=%3Cb%3Ea%26b%3C%2Fb%3E&sequenceNumber=7",
            "topic%3Aa%2Fb/skip?key=%3Cb%3Ea%26b%3C%2Fb%3E&sequenceNumber=7");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void consumerThatNoNodeRunsCanBeRetired() {
    try (Page page = open("unused", 1280)) {
      page.locator("button:text-is('Retire')").click();
      page.locator("dialog button.danger").click();
      assertThat(page.locator("h1")).hasText("Consumers");
    }
    assertThat(changes).containsExactly("unused/retire");
  }

  private Page open(String consumer, int width) {
    Page page = browser.window(width, ColorScheme.LIGHT);
    page.route(Pattern.compile("/mesh/v1/consumers"), this::respond);
    page.navigate("http://127.0.0.1:" + mesh.node(0).adminPort() + "/ui/#/consumers");
    page.locator("a:text-is('" + consumer + "')").click();
    return page;
  }

  private void respond(Route route) {
    String target = route.request().url().replaceFirst(".*/consumers/?", "");
    String body = target.isEmpty() ? LIST : DETAILS;
    if (route.request().method().equals("POST")) {
      changes.add(target);
      body = "{\"retriedKeys\":1}";
    }
    route.fulfill(new Route.FulfillOptions().setContentType("application/json").setBody(body));
  }
}
