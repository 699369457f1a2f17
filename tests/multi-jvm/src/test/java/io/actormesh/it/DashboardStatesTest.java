package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the statuses, next attempts and actions that the dashboard shows for failing work. */
@Tag("full")
@SharesBrowser
class DashboardStatesTest {

  public record Job(String item) {}

  private static final String TOKEN = "a-token-for-the-test";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The IDs of the instances whose attempts run until the test ends. */
  private static final Set<String> HELD = ConcurrentHashMap.newKeySet();

  private static final Workflow<Job> PAUSED = workflow("paused").build();
  private static final Workflow<Job> ORDERS = workflow("orders").build();
  private static final Workflow<Job> LISTED = workflow("listed").build();
  private static final Workflow<Job> HOOKS =
      Workflow.builder("hooks", Job.class)
          .lanes(LaneLimits.concurrency(2))
          .step("post", (job, run) -> attempt(run.id()))
          .retries(Duration.ofHours(2))
          .build();

  private static Browser browser;
  private static MeshCluster mesh;

  private static WorkflowBuilder<Job> workflow(String name) {
    return Workflow.builder(name, Job.class)
        .step("charge", (job, run) -> attempt(run.id()))
        .step("ship", (job, run) -> attempt(run.id()));
  }

  private static CompletionStage<Done> attempt(String id) {
    if (HELD.contains(id)) {
      return new CompletableFuture<>();
    }
    throw new IllegalStateException("The provider is down");
  }

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.admin.token = " + TOKEN)
            .each((node, index) -> node.host(PAUSED).host(ORDERS).host(LISTED).host(HOOKS))
            .start();
    PAUSED.client(mesh).start("p-1", new Job("tea")).join();
    ORDERS.client(mesh).start("o-1", new Job("tea")).join();
    ORDERS.client(mesh).start("o-2", new Job("tea")).join();
    LISTED.client(mesh).start("l-1", new Job("tea")).join();
    HOOKS.client(mesh).start("h-1", new Job("tea"), "shop").join();
    mesh.advanceThroughOutage(Duration.ofMinutes(2));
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
  void assertNoBrowserErrors() {
    var errors = browser.errors();
    browser.discardErrors("");
    assertThat(errors).isEmpty();
  }

  @Test
  void pausedWorkIsShownAsPausedAndOffersNoRetryAndNoSkipOfAStep() {
    try (Page page = open("consumers/paused.workflow-steps")) {
      assertThat(page.locator("[data-row=p-1] button")).hasText(new String[] {"Retry"});
      screenshots(page, "failing-keys");

      click(page, "Pause");
      assertThat(page.getByText("Paused on all nodes.")).isVisible();
      assertThat(page.locator("tbody .state")).hasText(new String[] {"paused", "paused"});
      assertThat(page.locator("[data-row=p-1] [data-name='Next attempt']")).hasText("none");
      assertThat(page.locator("button:has-text('Retry')")).hasCount(0);

      page.navigate(url("workflows/paused"));
      assertThat(page.locator("[data-row=paused] .state")).hasText("paused");
      assertThat(page.locator("[data-row=p-1] .state")).hasText("paused");
      screenshots(page, "paused-workflow");

      page.locator("[data-row=p-1] a").click();
      assertThat(page.locator("[aria-current=step]"))
          .containsText(Pattern.compile("charge paused.*Next attempt: none"));
      assertThat(page.locator("button:text-is('Retry')")).hasCount(0);
    }
  }

  @Test
  void scheduledRetryIsPausedWithItsLane() {
    try (Page page = open("workflows/hooks/h-1")) {
      assertThat(page.locator("[aria-current=step]"))
          .containsText(Pattern.compile("post retrying.*Next attempt: \\d"));

      HOOKS.client(mesh).lane("shop").pause().join();
      click(page, "Refresh");

      assertThat(page.locator(".heading .state")).hasText("paused");
      assertThat(page.locator(".notice")).containsText("The lane 'shop' is paused");
      assertThat(page.locator("button:text-is('Retry')")).hasCount(0);
      screenshots(page, "paused-lane");
    }
  }

  @Test
  void retriedStepIsDueNowAndItsErrorHasNoRetryState() {
    try (Page page = open("workflows/orders/o-1")) {
      assertThat(page.locator("[aria-current=step] pre"))
          .hasText(
              "The step charge has failed: java.lang.IllegalStateException: The provider is down");

      HELD.add("o-1");
      click(page, "Retry");
      assertThat(page.locator("[aria-current=step]")).containsText("Next attempt: now.");

      page.navigate(url("consumers/orders.workflow-steps"));
      assertThat(page.locator("[data-row=o-1] [data-name='Next attempt']")).hasText("now");
    }
  }

  @Test
  void actionFailsIfTheStepOrEventOnThePageHasEnded() {
    try (Page instance = open("workflows/orders/o-2");
        Page keys = open("consumers/orders.workflow-steps")) {
      assertThat(keys.locator("[data-row=o-2] button")).isVisible();
      click(instance, "Cancel instance");
      post(instance, "workflows/orders/resolve?id=o-2&step=charge&outcome=succeeded");

      instance.locator("dialog button.danger").click();
      assertThat(instance.locator("dialog [role=alert]"))
          .containsText("Nothing was canceled, because the instance is at 'ship', not at 'charge'");
      keys.locator("[data-row=o-2] button").click();
      assertThat(keys.locator("[role=alert]")).containsText("Nothing was retried");
    }
    browser.discardErrors("409");
  }

  @Test
  void listShowsItsAgeAndBackKeepsItsFilter() {
    try (Page page = open("workflows/listed")) {
      page.getByLabel("Only stuck instances").click();
      page.waitForURL(Pattern.compile("stuck=true"));
      page.locator("[data-row=l-1] a").click();
      assertThat(page.locator("h1")).hasText("l-1");
      page.goBack();
      assertThat(page.getByLabel("Only stuck instances")).isChecked();
      String timeInStep = page.locator("[data-name='Time in step']").textContent();

      post(page, "workflows/listed/resolve?id=l-1&step=charge&outcome=rejected");
      page.clock().setFixedTime(System.currentTimeMillis() + Duration.ofMinutes(4).toMillis());

      assertThat(page.locator("[data-row=listed] [data-name=Running]"))
          .hasText("0", new HasTextOptions().setTimeout((double) TIMEOUT.toMillis()));
      assertThat(page.locator("[aria-labelledby=panel-running-instances] .age"))
          .hasText("updated 4 min ago");
      assertThat(page.locator("[data-name='Time in step']")).hasText(timeInStep);
    }
  }

  private static Page open(String path) {
    Page page = browser.window(1280, ColorScheme.LIGHT);
    page.addInitScript("sessionStorage.setItem('actormesh.admin-token', '" + TOKEN + "')");
    page.navigate(url(path));
    return page;
  }

  private static String url(String path) {
    return "http://127.0.0.1:" + mesh.node(0).adminPort() + "/ui/#/" + path;
  }

  private static void click(Page page, String button) {
    page.locator("button:text-is('" + button + "')").first().click();
  }

  /** Makes a change of which the page is not notified, as another operator would. */
  private static void post(Page page, String path) {
    var options = RequestOptions.create().setHeader("Authorization", "Bearer " + TOKEN);
    assertThat(page.request().post(url("").replace("/ui/#/", "/mesh/v1/") + path, options)).isOK();
  }

  private static void screenshots(Page page, String name) {
    for (int width : new int[] {390, 1280}) {
      page.setViewportSize(width, 800);
      Browser.screenshot(page, "dashboard-" + name + "-" + width);
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
    }
    assertThat(AccessibilityCheck.violations(page)).isEmpty();
  }
}
