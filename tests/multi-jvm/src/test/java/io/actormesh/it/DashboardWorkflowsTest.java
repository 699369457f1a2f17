package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.apache.pekko.Done.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the dashboard's workflow pages in a real browser, against a node that runs workflows. */
@Tag("full")
@SharesBrowser
class DashboardWorkflowsTest {

  /**
   * The state of an order.
   *
   * @param fault the action that fails: {@code charge}, {@code refund} or none
   */
  public record Order(String item, String fault, String approver, long account) {
    Order(String item, String fault) {
      this(item, fault, "", ACCOUNT);
    }
  }

  public record Approval(String approver) {}

  /** A number that a double cannot represent. */
  private static final long ACCOUNT = 9_007_199_254_740_993L;

  private static final String TOKEN = "a-token-for-the-test";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** An ID with markup, and with the characters that delimit the parts of a URL. */
  private static final String STUCK = "<b>eu/7</b>?a&b#c 100%";

  /** A workflow whose instances no test changes. */
  private static final Workflow<Order> ORDERS = workflow("orders");

  private static final Workflow<Order> RENEWALS = workflow("renewals");

  private static Browser browser;
  private static MeshCluster mesh;

  private static Workflow<Order> workflow(String name) {
    return Workflow.builder(name, Order.class)
        .step("reserve", (order, run) -> completedStage(done()))
        .undo((order, run) -> completedStage(done()))
        .step("charge", (order, run) -> pay("charge", order))
        .undo((order, run) -> pay("refund", order))
        .await(
            "approval",
            Approval.class,
            Duration.ofDays(3),
            (order, approval) ->
                new Order(order.item(), order.fault(), approval.approver(), ACCOUNT))
        .step("ship", (order, run) -> ship(order))
        .build();
  }

  private static CompletionStage<Done> pay(String action, Order order) throws IOException {
    if (order.fault().equals(action)) {
      throw new IOException("The payment provider answered 503 for " + order.item());
    }
    return completedStage(done());
  }

  private static CompletionStage<Done> ship(Order order) {
    if (order.item().equals("piano")) {
      throw new StatusReply.ErrorMessage("The item is <u>too heavy</u>");
    }
    return completedStage(done());
  }

  @BeforeAll
  static void start() {
    browser = Browser.open();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.admin.token = " + TOKEN)
            .each((node, index) -> node.host(ORDERS).host(RENEWALS))
            .start();
    WorkflowClient<Order> orders = ORDERS.client(mesh);
    orders.start("waiting", new Order("tea", "")).join();
    orders.start("completed", new Order("tea", "")).join();
    orders.start("compensated", new Order("piano", "")).join();
    orders.start(STUCK, new Order("<s>tea</s>", "charge")).join();
    for (String id : new String[] {"completed", "compensated", STUCK}) {
      orders.signal(id, "approval", new Approval("ann")).join();
    }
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

  @ParameterizedTest
  @CsvSource({"1280, LIGHT", "1280, DARK", "390, LIGHT"})
  void stuckInstanceIsCountedListedAndShownWithItsErrorAsText(int width, ColorScheme colors) {
    try (Page page = open("", width, colors)) {
      assertThat(page.locator("[data-row=orders] td"))
          .hasText(new String[] {"stuck", "2", "0", "1", "1", "0", "1"});
      assertUsable(page, "workflows-" + colors);

      page.locator("a:text-is('orders')").click();
      Locator ids = page.locator(".instances tbody th");
      assertThat(ids).hasText(new String[] {STUCK, "waiting"});
      assertUsable(page, "workflow-" + colors);
      page.getByLabel("Only stuck instances").check();
      assertThat(ids).hasText(new String[] {STUCK});

      ids.locator("a").click();
      assertThat(page.locator("h1")).hasText(STUCK);
      assertThat(page.locator("[aria-current=step]"))
          .containsText(Pattern.compile("charge stuck.*\\d+ attempts failed.*503 for <s>tea</s>"));
      assertThat(page.locator(".steps")).containsText("approval signal received");
      assertThat(page.locator(".steps .pending strong")).hasText(new String[] {"approval", "ship"});
      assertThat(page.locator(".instance-state")).containsText("\"item\": \"<s>tea</s>\"");
      assertThat(page.locator(".instance-state")).containsText("\"account\": " + ACCOUNT);
      assertUsable(page, "instance-stuck-" + colors);
    }
  }

  @Test
  void waitingInstanceShowsTheEndOfItsWait() {
    try (Page page = open("/orders/waiting", 1280, ColorScheme.DARK)) {
      assertSteps(
          page,
          "reserve succeeded",
          "charge succeeded",
          "approval waiting.*The wait ends",
          "ship pending");
      assertThat(page.locator(".actions button")).hasText(new String[] {"Cancel instance"});
      assertUsable(page, "instance-waiting");
    }
  }

  @Test
  void finishedInstancesAreFoundByTheirIds() {
    try (Page page = open("/orders", 1280, ColorScheme.LIGHT)) {
      lookUp(page, "completed");
      assertThat(page.locator(".steps li").last()).containsText("Completed");
      assertThat(page.locator(".actions button")).hasCount(0);
      assertUsable(page, "instance-completed");

      page.goBack();
      lookUp(page, "compensated");
      assertThat(page.locator(".steps"))
          .containsText(
              Pattern.compile(
                  "ship rejected.*<u>too heavy</u>undo:charge succeeded.*undo:reserve succeeded.*Compensated"));
      assertUsable(page, "instance-compensated");

      page.goBack();
      lookUp(page, "absent");
      assertThat(page.locator(".empty")).containsText("no instance 'absent'");
      assertUsable(page, "instance-absent");
    }
    browser.discardErrors("404");
  }

  @Test
  void failingStepCanBeRetriedAndResolvedAsRejected() {
    WorkflowClient<Order> renewals = RENEWALS.client(mesh);
    renewals.start("a&b", new Order("tea", "charge")).join();
    try (Page page = open("/renewals/a%26b", 390, ColorScheme.DARK)) {
      refreshUntil(page, "failed");
      page.locator("button:text-is('Retry')").click();
      assertThat(page.getByText("Retrying charge.")).isVisible();
      refreshUntil(page, "failed");

      page.locator("button:text-is('Resolve as rejected')").click();
      page.getByLabel("Reason").fill("no payment & no <b>record</b>");
      assertUsable(page, "instance-resolve");
      page.locator("dialog button.danger").click();
      assertThat(page.locator(".steps"))
          .containsText(Pattern.compile("charge rejected.*no payment & no <b>record</b>"));
    }
    assertThat(renewals.result("a&b", TIMEOUT).join().phase())
        .isEqualTo(WorkflowStatus.Phase.COMPENSATED);
  }

  @Test
  void instanceCanBeCanceledAndItsFailingCompensationResolved() {
    WorkflowClient<Order> renewals = RENEWALS.client(mesh);
    renewals.start("canceled", new Order("tea", "refund")).join();
    await()
        .atMost(TIMEOUT)
        .until(
            () -> renewals.status("canceled").join().flatMap(WorkflowStatus::step),
            Optional.of("approval")::equals);
    try (Page page = open("/renewals/canceled", 1280, ColorScheme.LIGHT)) {
      page.locator("button:text-is('Cancel instance')").click();
      page.locator("dialog button.danger").click();
      refreshUntil(page, "failed");
      assertSteps(
          page,
          "reserve succeeded",
          "charge succeeded",
          "approval cancellation received",
          "undo:charge failing",
          "undo:reserve pending");
      assertThat(page.locator(".actions button"))
          .hasText(new String[] {"Retry", "Resolve as succeeded"});
      assertUsable(page, "instance-compensating");

      page.locator("button:text-is('Resolve as succeeded')").click();
      page.locator("dialog button.danger").click();
      refreshUntil(page, "Compensated");
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "docs.images", matches = "true")
  void takesScreenshotForDocumentation() {
    RENEWALS.client(mesh).start("2027-1042", new Order("tea", "charge")).join();
    mesh.advanceThroughOutage(Duration.ofMinutes(2));
    try (Page page = open("/renewals/2027-1042", 1280, ColorScheme.LIGHT)) {
      page.setViewportSize(1280, 500);
      page.clock().setFixedTime(mesh.clock().millis());
      refreshUntil(page, "min ago");
      page.locator("h1").click();
      page.screenshot(
          new Page.ScreenshotOptions().setPath(Path.of("../../docs/images/ui-workflow.png")));
    }
  }

  private static Page open(String path, int width, ColorScheme colors) {
    Page page = browser.window(width, colors);
    page.addInitScript("sessionStorage.setItem('actormesh.admin-token', '" + TOKEN + "')");
    page.navigate("http://127.0.0.1:" + mesh.node(0).adminPort() + "/ui/#/workflows" + path);
    return page;
  }

  private static void lookUp(Page page, String id) {
    page.getByLabel("Instance ID").fill(id);
    page.keyboard().press("Enter");
  }

  private static void refreshUntil(Page page, String text) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .until(
            () -> {
              page.locator("button:text-is('Refresh')").first().click();
              return page.locator(".steps").textContent().contains(text);
            });
  }

  /** Asserts that each item of the timeline starts with a match of its regular expression. */
  private static void assertSteps(Page page, String... items) {
    assertThat(page.locator(".steps li"))
        .hasText(Stream.of(items).map(item -> Pattern.compile("^" + item)).toArray(Pattern[]::new));
  }

  /** Saves a screenshot, and asserts that the page fits its window and is accessible. */
  private static void assertUsable(Page page, String name) {
    int width = page.viewportSize().width;
    Browser.screenshot(page, "dashboard-" + name + "-" + width);
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
    assertThat(AccessibilityCheck.violations(page)).isEmpty();
  }
}
