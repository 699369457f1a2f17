package io.actormesh.it;

import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The headless Chromium process that consecutive {@link SharesBrowser} classes share.
 *
 * <p>JUnit detects this extension automatically, so it also sees the other classes, and stops the
 * process before any of them starts. The process also ends with the JVM, whose exit closes the
 * input of Playwright's driver.
 */
@Needs("chromium")
public final class SharedChromium implements BeforeAllCallback {

  private static final List<String> EXECUTABLES =
      List.of("chromium", "chromium-browser", "google-chrome");

  private static final List<String> ARGUMENTS =
      List.of(
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          // Requests to other hosts fail immediately but are still recorded.
          "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

  private static @Nullable Playwright playwright;
  private static com.microsoft.playwright.@Nullable Browser chromium;

  /** Returns the running process, or starts one. Skips the test if Chromium is not installed. */
  static synchronized com.microsoft.playwright.Browser get() {
    if (chromium != null && chromium.isConnected()) {
      return chromium;
    }
    stop();
    Optional<Path> executable =
        EXECUTABLES.stream()
            .flatMap(name -> InstalledServers.findExecutable(name, "chromium").stream())
            .findFirst();
    Prerequisites.require(executable.isPresent(), "Chromium");
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    chromium =
        playwright
            .chromium()
            .launch(
                new LaunchOptions()
                    .setExecutablePath(executable.orElseThrow())
                    .setHeadless(true)
                    .setArgs(ARGUMENTS));
    return chromium;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (!context.getRequiredTestClass().isAnnotationPresent(SharesBrowser.class)) {
      stop();
    }
  }

  private static synchronized void stop() {
    Playwright stopping = playwright;
    playwright = null;
    chromium = null;
    if (stopping != null) {
      stopping.close();
    }
  }
}
