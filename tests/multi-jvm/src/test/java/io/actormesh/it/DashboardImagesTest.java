package io.actormesh.it;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.ScreenshotOptions;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Takes the manual's screenshots of the dashboard, in a mesh in which no test has failed a call.
 */
@Tag("full")
@EnabledIfSystemProperty(named = "docs.images", matches = "true")
class DashboardImagesTest {

  private static final String TOKEN = "a-token-for-the-test";

  /** Longer than the charts' five minutes, so that they omit the slow calls of the cold JVM. */
  private static final Duration TRAFFIC = Duration.ofSeconds(320);

  @Test
  @Timeout(600)
  void takesScreenshotsForDocumentation() throws Exception {
    try (Browser browser = Browser.open();
        ShopMesh mesh = ShopMesh.start("dashboard-images", TOKEN);
        Page blank = browser.window(1280, ColorScheme.LIGHT)) {
      long end = System.nanoTime() + TRAFFIC.toNanos();
      for (int i = 0; System.nanoTime() - end < 0; i++) {
        mesh.buy(6 + (int) Math.round(2 * Math.sin(i / 80.0)));
        blank.waitForTimeout(250);
      }
      save(browser.window(1280, ColorScheme.LIGHT), mesh, "", "ui-overview-light.png");
      save(browser.window(1280, ColorScheme.DARK), mesh, "services/pricing", "ui-service-dark.png");
      save(browser.window(390, ColorScheme.LIGHT), mesh, "", "ui-phone.png");
    }
  }

  private static void save(Page page, ShopMesh mesh, String path, String file) throws Exception {
    try (page) {
      page.addInitScript("sessionStorage.setItem('actormesh.admin-token', '" + TOKEN + "')");
      page.navigate(mesh.uri("/ui/#/" + path).toString());
      do {
        mesh.buy(6);
        page.waitForTimeout(250);
      } while (page.locator(".chart canvas").count() < 2 || page.locator(".loading").count() > 0);
      Path target = Path.of("../../docs/images", file);
      page.screenshot(new ScreenshotOptions().setPath(target).setFullPage(true));
    }
  }
}
