package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.ConsoleMessage;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.ScreenshotOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A session in the {@link SharedChromium}, in which each page has a fresh profile. Records the
 * errors and warnings of its pages and the hosts that they send requests to. Not thread-safe.
 */
final class Browser implements AutoCloseable {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");
  private static final double TIMEOUT_MILLIS = 30_000;
  private static final int PHONE_WIDTH_THRESHOLD = 600;

  private final com.microsoft.playwright.Browser chromium = SharedChromium.get();
  private final List<BrowserContext> contexts = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final Set<String> hosts = new TreeSet<>();

  private Browser() {}

  /** Opens a session without any pages. Skips the test if Chromium is not installed. */
  static Browser open() {
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    return new Browser();
  }

  /**
   * Opens a page in an isolated browser context. A narrow page emulates a phone with a touch
   * screen.
   *
   * @param width the viewport width in CSS pixels
   */
  Page window(int width, ColorScheme colors) {
    boolean phone = width < PHONE_WIDTH_THRESHOLD;
    BrowserContext context =
        chromium.newContext(
            new NewContextOptions()
                .setViewportSize(width, phone ? 800 : 900)
                .setIsMobile(phone)
                .setHasTouch(phone)
                .setColorScheme(colors)
                // The CA of a mesh secret is not in the profile's trust store.
                .setIgnoreHTTPSErrors(true)
                .setLocale("en-GB"));
    contexts.add(context);
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    context.onRequest(request -> hosts.add(URI.create(request.url()).getHost()));
    context.onConsoleMessage(this::onConsoleMessage);
    context.onWebError(error -> errors.add(error.error()));
    return context.newPage();
  }

  private void onConsoleMessage(ConsoleMessage message) {
    if (message.type().equals("error") || message.type().equals("warning")) {
      errors.add(message.type() + ": " + message.text());
    }
  }

  /**
   * Returns the errors and warnings of all pages so far. Failed requests and Content Security
   * Policy violations count as errors.
   */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /**
   * Discards the recorded errors that contain the given text. Tests use this for errors that they
   * cause deliberately, because a browser logs every response with status 400 or higher.
   */
  void discardErrors(String text) {
    errors.removeIf(message -> message.contains(text));
  }

  /** Returns the hosts that any page has sent a request to. */
  Set<String> hosts() {
    return Set.copyOf(hosts);
  }

  /** Submits the dashboard's token dialog. */
  static void enterToken(Page page, String token) {
    page.locator("dialog input[type=password]").fill(token);
    page.locator("dialog button:text-is('Continue')").click();
  }

  /** Previews and applies settings on a service's page, and waits for the confirmation. */
  static void applyPolicy(Page page, String settings) {
    page.locator("textarea").fill(settings);
    page.locator("button:text-is('Preview changes')").click();
    page.locator("button:text-is('Apply')").click();
    assertThat(page.getByText("is active on")).isVisible();
  }

  /**
   * Saves a screenshot of the whole page in {@code target/pictures} for manual review, if the
   * system property {@code screenshots} is {@code true}.
   */
  static void screenshot(Page page, String name) {
    if (Boolean.getBoolean("screenshots")) {
      page.screenshot(
          new ScreenshotOptions().setPath(SCREENSHOTS.resolve(name + ".png")).setFullPage(true));
    }
  }

  @Override
  public void close() {
    contexts.forEach(BrowserContext::close);
  }
}
