package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard's failures page in a real browser, against two nodes whose calls fail. */
@Tag("full")
@SharesBrowser
class DashboardFailuresTest {
  record Get(ActorRef<String> replyTo) {}

  record Order(String item) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ServiceContract<Get> CATALOG = ServiceContract.of("catalog", Get.class);
  private static final ServiceContract<Get> CARTS = ServiceContract.of("carts", Get.class);
  private static final ServiceContract<Get> CHECKOUT = ServiceContract.of("checkout", Get.class);
  private static final Workflow<Order> PLACEMENT =
      Workflow.builder("placement", Order.class)
          .await("payment", Order.class, Duration.ofDays(1), (order, paid) -> paid)
          .build();
  private static final Queue<CompletableFuture<?>> WAITS = new ConcurrentLinkedQueue<>();

  private static Browser browser;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                "actormesh.services { catalog.faults = [{ refuse = on }], carts.faults = [{ refuse = on }] }")
            .each(
                (node, index) ->
                    node.host(PLACEMENT)
                        .host(CATALOG, () -> Behaviors.ignore())
                        .host(CARTS, () -> Behaviors.ignore())
                        .hostWith(
                            CHECKOUT,
                            clients ->
                                clients
                                    .handlers(CHECKOUT)
                                    .onAsync(Get.class, Get::replyTo, (get, bound) -> place(bound))
                                    .build()))
            .start();
    PLACEMENT.client(mesh).start("o", new Order("tea")).join();
    for (int i = 0; i < 40; i++) {
      assertThat(mesh.node(i % 2).asService().client(CATALOG).ask(Get::new)).failsWithin(TIMEOUT);
    }
    assertThat(mesh.node(1).asService().client(CARTS).ask(Get::new)).failsWithin(TIMEOUT);
    assertThat(
            mesh.node(1)
                .asService()
                .client(CHECKOUT)
                .withDeadline(Duration.ofSeconds(2))
                .ask(Get::new))
        .failsWithin(TIMEOUT);
  }

  private static CompletableFuture<String> place(ServiceClients clients) {
    var result = PLACEMENT.client(clients).result("o", Duration.ofHours(1));
    WAITS.add(result);
    return result.thenApply(status -> "placed");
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

  @Test
  void timedOutCheckoutStopsPollingAndIsTheOnlyTimeout() {
    await().atMost(TIMEOUT).until(() -> WAITS.element().isDone());
    try (Page page = open("#/failures", 1280)) {
      assertThat(row(page, "checkout").locator(".when strong")).hasText("1 call");
      assertThat(page.locator(".failures .where")).hasCount(3);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"#/failures", "#/"})
  void countsAreExactOverAllNodesAndNameTheirPeriod(String path) {
    try (Page page = open(path, 1280)) {
      assertThat(row(page, "catalog").locator(".when")).containsText("40 calls in 15 min");
      assertThat(row(page, "carts").locator(".when")).containsText("1 call in 15 min");
      Browser.screenshot(page, "dashboard-failure-counts");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void timedOutCallShowsItsPhase(int width) throws Exception {
    String phase =
        Http.json(URI.create(admin() + "/mesh/v1/failures?service=checkout"))
            .at("/failures/0/phase")
            .asText();
    assertThat(phase).isNotEmpty();
    try (Page page = open("#/failures", width)) {
      row(page, "checkout").locator("summary").click();
      row(page, "catalog").locator("summary").click();

      assertThat(row(page, "checkout").locator("dt:text-is('Phase') + dd")).hasText(phase);
      assertThat(row(page, "catalog").locator("dl")).not().containsText("Phase");
      Browser.screenshot(page, "dashboard-failures-" + width);
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
      assertThat(AccessibilityCheck.violations(page)).isEmpty();
    }
    assertThat(browser.errors()).isEmpty();
  }

  private static String admin() {
    return "http://127.0.0.1:" + mesh.node(0).adminPort();
  }

  private static Page open(String path, int width) {
    Page page = browser.window(width, ColorScheme.LIGHT);
    page.navigate(admin() + "/ui/" + path);
    return page;
  }

  private static Locator row(Page page, String service) {
    return page.locator(".failures > li:has(.where:text-is('" + service + "'))");
  }
}
