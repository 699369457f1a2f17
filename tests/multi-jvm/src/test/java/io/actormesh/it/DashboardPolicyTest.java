package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.UnusedPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard's policy editor in a real browser. Each test changes its own service. */
@Tag("full")
@SharesBrowser
class DashboardPolicyTest {

  sealed interface Command {}

  record Greet(ActorRef<String> replyTo) implements Command {}

  private static final List<String> SERVICES =
      List.of("first1280", "first390", "rollback", "conflict", "preview", "typing", "kept", "lost");

  private static Browser browser;
  private static MeshNode node;

  @BeforeAll
  static void start(@TempDir Path directory) {
    browser = Browser.open();
    node = startNode(directory, 0);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void pagesReportNoErrors() {
    browser.discardErrors("412 (Precondition Failed)");
    assertThat(browser.errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void firstChangeShowsAuthorAndWarningsAndCanBeRolledBack(int width) {
    String service = "first" + width;
    Duration configured = deadline(service);
    try (Page page = open(node, service, width)) {
      page.getByLabel("Your name").fill("Jürgen 李 <b>");
      preview(page, "deadline = 5 s\nroutes = [{ to = \"version:9\" }]");
      assertThat(page.locator(".findings .warn")).containsText("matches no endpoint");
      apply(page).click();

      assertThat(page.locator(".revisions li").first()).containsText("Jürgen 李 <b>");
      assertThat(page.locator("main > .notice.warn"))
          .containsText(new String[] {"matches no endpoint", "No node has saved the policy"});
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
      assertThat(AccessibilityCheck.violations(page)).isEmpty();
      Browser.screenshot(page, "dashboard-policy-" + width);

      page.getByLabel("Roll back to revision 0").click();
      assertThat(page.locator("dialog .findings")).containsText("5 s");
      Browser.screenshot(page, "dashboard-rollback-" + width);
      page.locator("dialog button.main").click();
      assertThat(page.locator("textarea")).hasValue("");
      assertThat(deadline(service)).isEqualTo(configured);
    }
  }

  @Test
  void changeWithoutAReplyMayHaveBeenApplied() {
    try (Page page = open(node, "lost", 1280)) {
      preview(page, "deadline = 7 s");
      page.route("**/mesh/v1/**", Route::abort);
      apply(page).click();
      assertThat(page.locator(".editor .bad")).containsText("may have been applied");
      page.unroute("**/mesh/v1/**");
      assertThat(page.locator(".editor .bad")).hasCount(0);

      Route write = hold(page, apply(page));
      write.fetch().dispose();
      write.abort();
      assertThat(page.locator(".editor .notice"))
          .hasText(Pattern.compile("your change may have been applied: revision 1"));
      assertThat(deadline("lost")).isEqualTo(Duration.ofSeconds(7));
    }
    browser.discardErrors("ERR_FAILED");
  }

  @Test
  void rollbackDoesNotRemoveAnUnseenChange() throws Exception {
    try (Page page = open(node, "rollback", 1280)) {
      change("rollback", "deadline = 1 s");
      assertThat(page.locator("textarea")).hasValue("deadline = 1 s");
      page.getByLabel("Roll back to revision 0").click();
      Locator confirm = page.locator("dialog button.main");

      Route write = hold(page, confirm);
      change("rollback", "deadline = 2 s");
      write.resume();

      assertThat(page.locator("dialog .bad")).containsText("Revision conflict");
      assertThat(page.locator("dialog .warn")).containsText("bob has applied revision 2");
      assertThat(confirm).isDisabled();
      assertThat(deadline("rollback")).hasSeconds(2);

      page.locator("dialog button:text('Preview changes')").click();
      assertThat(page.locator("dialog del").first()).hasText("2 s");
      confirm.click();
      assertThat(page.getByText("Revision 3 is active on 1 of 1 nodes")).isVisible();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"deadline = 5 s", ""})
  void conflictRefreshesThePanelAndKeepsTheText(String text) throws Exception {
    change("conflict", "deadline = 1 s");
    try (Page page = open(node, "conflict", 1280)) {
      preview(page, text);
      Route write = hold(page, apply(page));
      change("conflict", "deadline = 2 s");
      write.resume();

      assertThat(page.locator(".editor .bad")).containsText("Revision conflict");
      assertThat(page.locator(".revisions li").first()).containsText("deadline = 2 s");
      assertThat(page.locator("textarea")).hasValue(text);
      assertThat(apply(page)).isDisabled();
      assertThat(deadline("conflict")).hasSeconds(2);

      previewButton(page).click();
      assertThat(page.locator(".findings")).containsText("2 s");
      change("conflict", "deadline = 3 s");
      assertThat(apply(page)).isDisabled();

      previewButton(page).click();
      apply(page).click();
      assertThat(page.locator(".revisions li").first()).containsText("dashboard");
      assertThat(page.locator(".editor .notice")).hasCount(0);
      assertThat(page.locator("textarea")).hasValue(text);
    }
  }

  @Test
  void editingWithdrawsThePreviewEvenBeforeItArrives() {
    try (Page page = open(node, "preview", 1280)) {
      page.locator("textarea").fill("deadline = 5 s");
      Route dryRun = hold(page, previewButton(page));
      page.locator("textarea").fill("deadline = 5 ms");
      dryRun.resume();
      assertThat(previewButton(page)).hasAttribute("aria-disabled", "false");
      assertThat(page.locator(".findings")).hasCount(0);
      assertThat(apply(page)).isDisabled();

      preview(page, "deadline = 6 s");
      page.locator("textarea").fill("deadline = 6 ms");
      assertThat(page.locator(".findings")).hasCount(0);
      assertThat(apply(page)).isDisabled();
    }
  }

  @Test
  void textTypedDuringApplyIsKeptButNotApplied() {
    try (Page page = open(node, "typing", 1280)) {
      preview(page, "deadline = 5 s");
      Route write = hold(page, apply(page));
      page.locator("textarea").fill("deadline = 5 ms");
      write.resume();

      assertThat(page.locator(".revisions li").first()).containsText("deadline = 5 s");
      assertThat(page.locator("textarea")).hasValue("deadline = 5 ms");
      assertThat(deadline("typing")).hasSeconds(5);
    }
  }

  @Test
  void policySurvivesARestartWithoutAPolicyDirectory(@TempDir Path directory) {
    int port = UnusedPorts.next();
    try (MeshNode first = startNode(directory, port);
        Page page = open(first, "kept", 1280)) {
      preview(page, "deadline = 5 s");
      apply(page).click();
      assertThat(page.locator("main > .notice")).hasText("Revision 1 is active on 1 of 1 nodes.");
    }
    try (MeshNode second = startNode(directory, port);
        Page page = open(second, "kept", 1280)) {
      assertThat(page.locator("textarea")).hasValue("deadline = 5 s");
    }
  }

  /** Starts a node without a database. With the cluster port 0, it stores no policies. */
  private static MeshNode startNode(Path directory, int clusterPort) {
    Map<String, Object> settings =
        Map.of(
            "actormesh.cluster.port",
            clusterPort,
            "actormesh.drain.quiet-period",
            "100 ms",
            "actormesh.state.directory",
            directory.toString());
    MeshNodeBuilder builder =
        MeshNode.builder()
            .config(ConfigFactory.load(ConfigFactory.parseMap(settings)))
            .environment(Map.of("MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"));
    for (String service : SERVICES) {
      builder.host(ServiceContract.of(service, Command.class), Behaviors::ignore);
    }
    return builder.start();
  }

  private static Page open(MeshNode server, String service, int width) {
    Page page = browser.window(width, ColorScheme.LIGHT);
    page.navigate("http://127.0.0.1:" + server.adminPort() + "/ui/#/services/" + service);
    assertThat(page.locator("textarea")).isVisible();
    return page;
  }

  private static void preview(Page page, String text) {
    page.locator("textarea").fill(text);
    previewButton(page).click();
    assertThat(apply(page)).isEnabled();
  }

  private static Locator previewButton(Page page) {
    return page.locator("button:text('Preview changes')");
  }

  private static Locator apply(Page page) {
    return page.locator("button:text-is('Apply')");
  }

  /** Clicks a button and returns its request, which reaches the node only when it is resumed. */
  private static Route hold(Page page, Locator button) {
    assertThat(button).isEnabled();
    List<Route> held = new ArrayList<>();
    page.route(
        "**/policies/**",
        route -> {
          if (held.isEmpty() && !route.request().method().equals("GET")) {
            held.add(route);
          } else {
            route.resume();
          }
        });
    button.click();
    page.waitForCondition(() -> !held.isEmpty());
    return held.get(0);
  }

  private static void change(String service, String text) throws Exception {
    node.controller()
        .change(
            new PolicyChange(service, text, false, PolicyChange.ANY, "bob", Duration.ofSeconds(10)))
        .toCompletableFuture()
        .get(30, SECONDS);
  }

  private static Duration deadline(String service) {
    return node.policies().of(service).current().operation("greet").deadline();
  }
}
