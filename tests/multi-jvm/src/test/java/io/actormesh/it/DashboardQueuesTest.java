package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.FAILED;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Operates lanes and failed instances in a real browser, on three nodes with PostgreSQL. Node 0
 * serves the pages and hosts nothing, so it never holds a lane.
 */
@Tag("full")
@SharesBrowser
class DashboardQueuesTest {
  record Job() {}

  record Ping(ActorRef<Done> replyTo) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final LaneLimits DECLARED = LaneLimits.concurrency(8);
  private static final Set<String> HEALTHY = ConcurrentHashMap.newKeySet();
  private static final Workflow<Job> HOOKS = queue("hooks");
  private static final Workflow<Job> MAIL = queue("mail");
  private static final Workflow<Job> HANGING =
      Workflow.builder("hanging", Job.class)
          .lanes(LaneLimits.concurrency(2))
          .stepTimeout(Duration.ofSeconds(2))
          .step("post", (job, run) -> new CompletableFuture<>())
          .retries(Duration.ofSeconds(1))
          .build();
  private static final Topic<Job> NEWS = Topic.of("news", Job.class);
  private static final ServiceContract<Ping> READER =
      ServiceContract.builder("reader", Ping.class).build();
  private static final Subscription<Job, Ping> READING =
      Subscription.fromBeginning(NEWS, READER).withLanes("/", DECLARED);

  private static Browser browser;
  private static PostgresDatabase database;
  private static MeshCluster mesh;

  private static Workflow<Job> queue(String name) {
    return Workflow.builder(name, Job.class)
        .lanes(DECLARED)
        .step(
            "post",
            (job, run) -> {
              if (!HEALTHY.contains(run.id())) {
                throw new IOException("HTTP 503: <i>The endpoint is down for maintenance</i>");
              }
              return completedFuture(job);
            })
        .retries(Duration.ofMillis(1))
        .build();
  }

  @BeforeAll
  static void start() throws Exception {
    browser = Browser.open();
    database = PostgresDatabase.create();
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .config("actormesh.services.default.deadline = 30 s\n" + database.settings())
            .each(
                (node, index) -> {
                  if (index > 0) {
                    node.host(HOOKS)
                        .host(MAIL)
                        .host(HANGING)
                        .host(NEWS)
                        .host(READER, Behaviors::ignore)
                        .subscribe(READING, (message, clients) -> completedFuture(Done.done()));
                  }
                })
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void pagesHaveNoErrors() {
    browser.discardErrors("status of 409");
    browser.discardErrors("status of 400");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void failedInstancesArePagedByLaneAndRetriedSinglyAndInBulk() {
    WorkflowClient<Job> hooks = HOOKS.client(mesh);
    String shop = "<b>a&b</b> 50%";
    List<String> ids = IntStream.range(0, 22).mapToObj(i -> "h/" + i).toList();
    ids.stream()
        .map(id -> hooks.start(id, new Job(), shop))
        .toList()
        .forEach(CompletableFuture::join);
    hooks.start("other", new Job(), "bank").join();
    hooks.lane("bank").limit(LaneLimits.concurrency(2).withRate(Rate.perSecond(5))).join();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                hooks.lane(shop).status().join().failed() == 22
                    && hooks.lane("bank").status().join().failed() == 1);

    try (Page page = open("workflows/hooks", 1280)) {
      assertThat(cell(page, "bank", "Failed")).hasText("1");
      assertThat(failed(page)).hasCount(20);
      checkLayout(page, "dashboard-queue", 1280);
      page.locator("table[aria-label=Lanes]").getByText(shop).click();
      click(page, "Next page of failed instances");
      assertThat(failed(page)).hasCount(2);
      assertThat(failed(page).first())
          .containsText(Pattern.compile("<b>a&b</b> 50%.*<i>The endpoint"));

      String id = failed(page).first().locator("a").innerText();
      HEALTHY.addAll(ids);
      HEALTHY.add("other");
      Request retry = page.waitForRequest("**/retry?*", () -> click(page, "Retry " + id));
      assertThat(retry.url()).contains("failedAt=");
      assertThat(page.getByText("Retrying " + id + ".")).isVisible();
      assertThat(phase(hooks, id)).isEqualTo(COMPLETED);

      page.locator("button:text-is('Retry all')").click();
      Request all = page.waitForRequest("**/retry?*", page.locator("dialog button.danger")::click);
      assertThat(all.url()).containsPattern("revision=[1-9]");
      await()
          .atMost(TIMEOUT)
          .until(() -> ids.stream().allMatch(it -> phase(hooks, it) == COMPLETED));
      assertThat(phase(hooks, "other")).isEqualTo(FAILED);
    }
    try (Page page = open("workflows/hooks", 390)) {
      assertThat(failed(page)).hasCount(1);
      assertThat(cell(page, "bank", "Rate")).hasText("5 per 1 s, burst 1");
      checkLayout(page, "dashboard-queue", 390);
      click(page, "Pause bank");
      assertThat(page.getByText("No retry runs in lane 'bank'")).isVisible();
      assertThat(page.locator("button:has-text('Retry')")).hasCount(0);
      click(page, "Resume bank");
      page.locator("button:text-is('Retry all')").click();
      page.locator("dialog button.danger").click();
      await().atMost(TIMEOUT).until(() -> phase(hooks, "other") == COMPLETED);
    }
  }

  @Test
  void pausedLaneShowsItsBacklogUntilItIsResumed() {
    WorkflowClient<Job> mail = MAIL.client(mesh);
    HEALTHY.add("m-1");
    try (Page page = open("workflows/mail?lane=acme", 1280)) {
      assertThat(cell(page, "acme", "Status")).hasText("idle");
      click(page, "Pause acme");
      assertThat(cell(page, "acme", "Status")).hasText("paused");
      mail.start("m-1", new Job(), "acme").join();
      await().atMost(TIMEOUT).until(() -> mail.lane("acme").status().join().waiting() == 1);

      page.locator("section:has(#panel-lanes) button:text-is('Refresh')").click();
      assertThat(cell(page, "acme", "Waiting")).hasText("1");
      assertThat(cell(page, "acme", "Oldest")).hasText(Pattern.compile("\\d+ s"));

      click(page, "Resume acme");
      assertThat(phase(mail, "m-1")).isEqualTo(COMPLETED);
    }
  }

  @Test
  void timedOutAttemptsSaturateTheirLanesAndCountAsRetrying() {
    WorkflowClient<Job> client = HANGING.client(mesh);
    // With several lanes, each host holds some.
    List<String> lanes = List.of("a", "b", "c", "d", "e", "f");
    lanes.forEach(
        it -> IntStream.range(0, 3).forEach(i -> client.start(it + i, new Job(), it).join()));
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                lanes.stream()
                    .map(it -> client.lane(it).status().join())
                    .allMatch(it -> it.retrying() == 2 && it.waiting() == 3 && it.running() == 2));
    try (Page page = open("workflows/hanging?lane=a", 1280)) {
      assertThat(page.locator("[data-row=hanging] [data-name=Status]")).hasText("retrying");
      assertThat(page.locator("[data-row=hanging] [data-name=Retrying]")).hasText("12");
      assertThat(page.locator(".instances .state:text-is('retrying')")).hasCount(12);
      assertThat(page.locator("[data-row=f0] [data-name=Lane]")).hasText("f");
      page.getByText("All lanes", new Page.GetByTextOptions().setExact(true)).click();
      for (String lane : lanes) {
        assertThat(cell(page, lane, "Status")).hasText("saturated");
        assertThat(cell(page, lane, "Running")).hasText("2 of 2");
      }
      checkLayout(page, "dashboard-timeouts", 1280);
    }
  }

  @Test
  void changeOfLimitsFailsIfSomebodyHasChangedThem() {
    Lane lane = MAIL.client(mesh).lane("bank");
    try (Page page = open("workflows/mail?lane=bank", 390)) {
      click(page, "Limit bank");
      page.getByLabel("Concurrency").fill("2");
      lane.limit(LaneLimits.concurrency(5)).join();
      page.locator("dialog button.danger").click();
      assertThat(page.locator("dialog")).containsText("have changed to a concurrency of 5");
      assertThat(lane.status().join().limits()).isEqualTo(LaneLimits.concurrency(5));
      assertThat(page.locator("dialog")).containsText("now allows 5 in flight");
      page.locator("dialog button.danger").click();
      assertThat(cell(page, "bank", "Running")).hasText("0 of 2");

      click(page, "Limit bank");
      page.getByLabel("Attempts per period").fill("5/s");
      page.locator("dialog button.danger").click();
      assertThat(page.locator("dialog .bad")).containsText("Attempts per period: '5/s' (expected");
      page.getByLabel("Attempts per period").fill("90");
      page.getByLabel("Period in seconds").fill("60");
      checkLayout(page, "dashboard-lane-limits", 390);
      page.locator("dialog button.danger").click();
      assertThat(cell(page, "bank", "Rate")).hasText("90 per 60 s, burst 1");

      click(page, "Reset bank");
      page.locator("dialog button.danger").click();
      assertThat(cell(page, "bank", "Limits")).hasText("declared");
      assertThat(lane.status().join().limits()).isEqualTo(DECLARED);
    }
  }

  @Test
  void lanesOfASubscriptionArePagedAndFoundByName() {
    mesh.awaitConsumers(READING.name());
    IntStream.range(10, 31).forEach(i -> mesh.lane(READING, "t" + i).pause().join());
    try (Page page = open("consumers", 1280)) {
      page.locator("a:text-is('" + READING.name() + "')").click();
      click(page, "Next page of lanes");
      assertThat(page.locator("table[aria-label=Lanes] tbody th")).hasText(new String[] {"t30"});
      click(page, "Resume t30");
      assertThat(page.getByText("No lanes to show")).isVisible();
      page.goBack();
      assertThat(cell(page, "t10", "Status")).hasText("paused");

      page.locator("input[aria-label=Lane]").fill("t10/ann");
      page.keyboard().press("Enter");
      assertThat(page.getByText("before the separator '/'")).isVisible();
    }
  }

  private static Page open(String route, int width) {
    Page page = browser.window(width, ColorScheme.LIGHT);
    page.navigate("http://127.0.0.1:" + mesh.node(0).adminPort() + "/ui/#/" + route);
    return page;
  }

  private static void checkLayout(Page page, String name, int width) {
    Browser.screenshot(page, name + "-" + width);
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
    assertThat(AccessibilityCheck.violations(page)).isEmpty();
  }

  private static void click(Page page, String label) {
    page.locator("button[aria-label='" + label + "']").click();
  }

  private static Locator cell(Page page, String lane, String column) {
    return page.locator(
        "table[aria-label=Lanes] [data-row=" + lane + "] [data-name=" + column + "]");
  }

  private static Locator failed(Page page) {
    return page.locator("table[aria-label='Failed instances'] tbody tr");
  }

  private static Phase phase(WorkflowClient<Job> client, String id) {
    return client.result(id, TIMEOUT).join().phase();
  }
}
