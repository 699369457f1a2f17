package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.runtime.tls.MeshSecret;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dashboard of a node in the prod profile, whose secret provides HTTPS and a token. */
@JvmMeshTest(value = ProbeNode.class, seeds = 1)
@Tag("full")
@SharesBrowser
class DashboardHttpsTest {

  @TempDir Path folder;

  @Test
  void securedNodeAsksForItsTokenAndAcceptsAChange(JvmMesh mesh) throws Exception {
    JvmNode node = start(mesh);
    try (Browser browser = Browser.open();
        Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate("https://127.0.0.1:" + node.adminUri("/").getPort() + "/");
      page.locator("dialog button:text-is('Cancel')").click();
      assertThat(page.locator(".connection")).hasText("token required");
      Browser.screenshot(page, "dashboard-without-token");
      page.locator("button:text-is('Enter token')").click();
      Browser.enterToken(page, "0123…");
      assertThat(page.locator("dialog")).containsText("only ASCII");
      Browser.enterToken(page, "a-token-that-is-wrong");
      assertThat(page.locator("dialog")).containsText("Invalid admin token.");
      Browser.enterToken(page, new MeshSecret(PublicMesh.SECRET).adminToken());
      assertThat(page.locator(".totals")).isVisible();

      page.reload();
      page.locator("tr[data-row=probe] a").click();
      Browser.applyPolicy(page, "deadline = 4 s");
      browser.discardErrors("401 (Unauthorized)");
      assertThat(browser.errors()).isEmpty();
    }
  }

  private JvmNode start(JvmMesh mesh) throws IOException {
    String seed = mesh.seeds().replace("127.0.0.1", "one.test");
    JvmNode node =
        ProdProfile.create(mesh, folder, "one")
            .node("one", seed)
            // On a loopback address, HTTPS is off by default.
            .jvm("-Dactormesh.admin.bind-host=127.0.0.1", "-Dactormesh.admin.tls=on")
            .launch();
    await().atMost(JvmMesh.START_LIMIT).until(() -> node.log().contains("Node one is ready"));
    return node;
  }
}
