package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the numbers and text on the dashboard's pages match the responses of the admin API.
 */
@Tag("full")
@SharesBrowser
class DashboardContentTest {

  /**
   * A script that returns a table as a map from row name to cells, with the cells keyed by column
   * name.
   */
  private static final String CELLS_SCRIPT =
      """
      table => Object.fromEntries([...table.tBodies[0].rows].map(row => [row.dataset.row,
        Object.fromEntries([...row.cells].map(cell => [cell.dataset.name, cell.textContent.trim()]))]))
      """;

  private static Browser browser;
  private static ShopMesh mesh;

  /**
   * The traffic statistics, recorded immediately after the setup has made its calls. Rates cover
   * only the last 10 seconds, so they would have dropped to zero by the time that the tests run.
   */
  private static JsonNode recordedTraffic;

  private Page page;
  private RecordedResponses responses;

  @BeforeAll
  static void start() throws Exception {
    browser = Browser.open();
    mesh = ShopMesh.start("dashboard-figures", "a-token-for-the-test");
    mesh.buy(40);
    for (int i = 0; i < 2; i++) {
      assertThat(mesh.callWithoutReply(Shop.PAYMENTS)).failsWithin(Duration.ofSeconds(20));
    }
    recordedTraffic =
        await()
            .atMost(Duration.ofSeconds(20))
            .until(
                () -> mesh.json("traffic"),
                traffic -> traffic.at("/calls/failuresPerSecond").asDouble() > 0);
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
    responses = RecordedResponses.of(page);
  }

  @AfterEach
  void close() {
    page.close();
  }

  @Test
  void overviewShowsCallGraphAndStatistics() throws Exception {
    responses.record("traffic", recordedTraffic);
    navigate("");
    Map<String, Object> services = cells("Services");

    JsonNode traffic = responses.json("traffic");
    assertThat(services)
        .hasSize(4)
        .isEqualTo(expected(traffic.path("services"), "name", this::service));
    JsonNode calls = traffic.path("calls");
    assertThat(page.locator(".strip dd:not(.more)"))
        .hasText(
            new String[] {
              DashboardNumbers.rate(calls.path("callsPerSecond")),
              DashboardNumbers.failedPercent(calls),
              DashboardNumbers.latency(calls.path("p99Micros")),
              "3 of 3",
              "4 of 4"
            });
    List<String> edges = new ArrayList<>();
    for (JsonNode edge : traffic.path("edges")) {
      if (edge.at("/calls/callsPerSecond").asDouble() > 0) {
        String caller = edge.path("from").asText().replaceFirst("^service:", "");
        String rate = DashboardNumbers.rate(edge.at("/calls/callsPerSecond"));
        edges.add(
            (caller.equals("nodes") ? "Application code" : caller)
                + " to "
                + edge.path("to").asText()
                + ": "
                + rate
                + "/s");
      }
    }
    assertThat(edges).hasSizeGreaterThan(3);
    // The page renders the graph shortly after the tables.
    Locator labels = page.locator(".edge-label");
    assertThat(labels).hasCount(edges.size());
    assertThat(labels.allTextContents()).containsExactlyInAnyOrderElementsOf(edges);
  }

  @Test
  void cardShowsFailuresAndSuffixOfLongPodName() {
    JsonNode traffic = recordedTraffic.deepCopy();
    JsonNode service = traffic.path("services").get(0);
    ((ObjectNode) service.path("calls"))
        .put("callsPerSecond", 100)
        .put("failuresPerSecond", 24)
        .put("rejectedPerSecond", 0);
    String endpoint = "storefront-checkout-7d9f8b6c54-x2kqp/0";
    ((ObjectNode) service.path("places").get(0)).put("endpoint", endpoint);
    responses.record("traffic", traffic);
    navigate("");

    Locator name = page.locator(".card.bad .shortened[title='" + endpoint + "']");
    assertThat(name.locator("span").last()).hasText("-x2kqp/0");
    String isTruncatedInTheMiddle =
        """
        name => name.firstChild.scrollWidth > name.firstChild.clientWidth
          && name.lastChild.getBoundingClientRect().right
            <= name.closest('.card').getBoundingClientRect().right
        """;
    assertThat(name.evaluate(isTruncatedInTheMiddle)).isEqualTo(true);
  }

  private Map<String, String> service(JsonNode service) {
    Map<String, String> row = calls(service.path("calls"));
    row.put("Service", service.path("name").asText());
    row.put("Endpoints", service.path("ready").asText() + " ready");
    return row;
  }

  @Test
  void servicePageShowsEndpointsOperationsAndOutcomes() throws Exception {
    navigate("#/services/payments");
    Map<String, Object> endpoints = cells("Endpoints");

    JsonNode service = responses.json("services/payments");
    assertThat(endpoints)
        .hasSize(2)
        .isEqualTo(expected(service.path("endpoints"), "endpoint", this::endpoint));
    JsonNode buy = service.at("/operations/buy");
    Map<String, String> operation = calls(buy);
    operation.put("Operation", "buy");
    assertThat(cells("Operations")).isEqualTo(Map.of("buy", operation));
    JsonNode calls = service.path("calls");
    long all = calls.path("calls").asLong();
    long failed = calls.path("failed").asLong();
    assertThat(page.locator(".outcomes li").allTextContents())
        .containsExactly(
            "OK" + DashboardNumbers.countAndShare(all - failed, all),
            "MESH-DEADLINE" + DashboardNumbers.countAndShare(failed, all));
    JsonNode limits = service.path("limits");
    assertThat(limits).isNotEmpty();
    for (JsonNode limit : limits) {
      String name = limit.path("limit").asText() + " " + limit.path("node").asText();
      assertThat(page.locator("tr[data-row='" + name + "'] [data-name=Current]"))
          .hasText(DashboardNumbers.count(limit.path("value").asLong()));
    }
  }

  private Map<String, String> endpoint(JsonNode endpoint) {
    Map<String, String> row = calls(endpoint.path("calls"));
    row.remove("Median");
    row.put("Endpoint", endpoint.path("endpoint").asText());
    row.put("State", "ready");
    row.put("Zone", endpoint.path("zone").asText());
    row.put("Version", endpoint.path("version").asText());
    row.put("Weight", endpoint.path("weight").asText());
    row.put("Running", DashboardNumbers.count(endpoint.at("/hosted/inProgress").asLong()));
    row.put("Queued", DashboardNumbers.count(endpoint.at("/hosted/queued").asLong()));
    return row;
  }

  @Test
  void servicePageShowsSettingsWithTheirOrigins() throws Exception {
    navigate("#/services/payments");
    page.getByLabel("Show defaults").check();
    Map<String, Object> settings = cells("Effective policy");

    JsonNode values = responses.json("policies/payments").path("values");
    assertThat(settings.keySet()).hasSizeGreaterThan(20).containsAll(names(values));
    values
        .properties()
        .forEach(
            each -> {
              JsonNode value = each.getValue();
              assertThat(settings.get(each.getKey()))
                  .asString()
                  .contains(value.path("level").asText(), value.path("origin").asText());
            });
  }

  @Test
  void nodesPageShowsStatesAndTimeline() throws Exception {
    navigate("#/nodes");
    assertThat(page.locator("[data-name=Links]").first()).containsText("up");
    Map<String, Object> nodes = cells("Nodes");

    assertThat(nodes)
        .hasSize(3)
        .isEqualTo(expected(responses.json("nodes").path("nodes"), "name", this::node));
    JsonNode events = responses.json("timeline").path("events");
    Locator listed = page.locator(".events li");
    assertThat(listed).hasCount(events.size());
    for (int i = 0; i < events.size(); i++) {
      JsonNode event = events.get(events.size() - 1 - i);
      assertThat(listed.nth(i).locator("time")).hasAttribute("datetime", event.path("at").asText());
      assertThat(listed.nth(i)).containsText(event.path("state").asText());
    }
  }

  private Map<String, String> node(JsonNode node) {
    Map<String, String> row = new TreeMap<>();
    row.put("Node", node.path("name").asText() + " " + node.path("address").asText());
    row.put("State", "ready");
    row.put("Zone", node.path("zone").asText());
    row.put("Version", node.path("version").asText());
    long up =
        stream(node.path("links")).filter(link -> link.path("state").asText().equals("UP")).count();
    row.put("Links", up + " of " + node.path("links").size() + " up");
    String warnings = String.join("", node.path("warnings").findValuesAsText("reason"));
    row.put("Warnings", warnings.isEmpty() ? "–" : warnings);
    row.put("", "Drain");
    return row;
  }

  @Test
  void failuresPageShowsAllDetailsOfFailure() throws Exception {
    navigate("#/failures");
    Locator failure = page.locator(".failures > li");
    assertThat(failure).hasCount(1);
    failure.locator("summary").click();

    JsonNode failures = responses.json("failures").path("failures");
    JsonNode latest =
        stream(failures)
            .reduce((a, b) -> a.path("millisAgo").asLong() <= b.path("millisAgo").asLong() ? a : b)
            .orElseThrow();
    assertThat(failure.locator(".code")).hasText(latest.path("code").asText());
    assertThat(failure.locator(".where")).hasText("payments");
    long calls = responses.json("failures").at("/counts/0/count").asLong();
    assertThat(failure.locator(".when")).containsText(calls + " call");
    Locator record = failure.locator(".record");
    for (String field : List.of("message", "fix", "because")) {
      assertThat(record).containsText(latest.path(field).asText());
    }
    List<String> lines = new ArrayList<>();
    latest.path("attempts").forEach(line -> lines.add(line.asText()));
    latest.path("candidates").forEach(line -> lines.add(line.asText()));
    assertThat(lines).hasSizeGreaterThan(1);
    assertThat(record.locator("dd > div")).containsText(lines.toArray(String[]::new));
  }

  @Test
  void checkPageShowsEachFindingWithItsFix() throws Exception {
    navigate("#/check");
    Locator shown = page.locator(".findings-list li");
    assertThat(shown.first()).isVisible();

    JsonNode findings = responses.json("check").path("findings");
    assertThat(shown).hasCount(findings.size());
    for (int i = 0; i < findings.size(); i++) {
      for (String field : List.of("severity", "about", "code", "explanation", "fix")) {
        assertThat(shown.nth(i)).containsText(findings.get(i).path(field).asText());
      }
    }
  }

  private void navigate(String path) {
    page.navigate(mesh.uri("/ui/" + path).toString());
  }

  @SuppressWarnings("unchecked") // The script returns a map.
  private Map<String, Object> cells(String table) {
    Map<String, Object> cells =
        (Map<String, Object>)
            page.locator("table[aria-label='" + table + "']").evaluate(CELLS_SCRIPT);
    // The "Since" column shows a relative time, which changes while the test runs.
    cells.values().forEach(row -> ((Map<String, Object>) row).remove("Since"));
    return cells;
  }

  private static Map<String, String> calls(JsonNode calls) {
    Map<String, String> row = new TreeMap<>();
    row.put("Calls/s", DashboardNumbers.rate(calls.path("callsPerSecond")));
    row.put("Failed", DashboardNumbers.failedPercent(calls));
    row.put("Rejected", DashboardNumbers.rejectedPercent(calls));
    row.put("Median", DashboardNumbers.latency(calls.path("p50Micros")));
    row.put("p99", DashboardNumbers.latency(calls.path("p99Micros")));
    return row;
  }

  private interface Row {
    Map<String, String> of(JsonNode node);
  }

  private static Map<String, Object> expected(JsonNode list, String name, Row row) {
    Map<String, Object> rows = new TreeMap<>();
    list.forEach(each -> rows.put(each.path(name).asText(), row.of(each)));
    return rows;
  }

  private static List<String> names(JsonNode object) {
    return object.properties().stream().map(Map.Entry::getKey).toList();
  }

  private static Stream<JsonNode> stream(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false);
  }
}
