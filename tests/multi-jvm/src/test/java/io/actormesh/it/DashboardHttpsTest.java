package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.tls.MeshSecret;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dashboard of a node in the prod profile, whose secret provides HTTPS and a token. */
@Tag("full")
class DashboardHttpsTest {

  private static final String SECRET =
      (UUID.randomUUID() + "" + UUID.randomUUID()).replace("-", "");

  @TempDir Path folder;

  @Test
  void securedNodeAsksForItsTokenAndAcceptsAChange() throws Exception {
    MeshNode node = start();
    try (Browser browser = Browser.open();
        Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate("https://127.0.0.1:" + node.adminPort() + "/");
      page.locator("dialog button:text-is('Cancel')").click();
      assertThat(page.locator(".connection")).hasText("token required");
      Browser.screenshot(page, "dashboard-without-token");
      page.locator("button:text-is('Enter token')").click();
      Browser.enterToken(page, "0123…");
      assertThat(page.locator("dialog")).containsText("only ASCII");
      Browser.enterToken(page, "a-token-that-is-wrong");
      assertThat(page.locator("dialog")).containsText("Invalid admin token.");
      Browser.enterToken(page, new MeshSecret(SECRET).adminToken());
      assertThat(page.locator(".totals")).isVisible();

      page.reload();
      page.locator("tr[data-row=probe] a").click();
      Browser.applyPolicy(page, "deadline = 4 s");
      browser.discardErrors("401 (Unauthorized)");
      assertThat(browser.errors()).isEmpty();
    } finally {
      node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
    }
  }

  private MeshNode start() throws SocketException {
    // The prod profile rejects a loopback address for the cluster port.
    Optional<String> host =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
            .map(InetAddress::getHostAddress)
            .findFirst();
    Prerequisites.require(host.isPresent(), "an IPv4 address other than loopback");
    String port = Integer.toString(UnusedPorts.next());
    Config config =
        ConfigFactory.parseString(
                """
                actormesh {
                  profile = prod
                  cluster.name = dashboard-https
                  link.port = 0
                  # On a loopback address, HTTPS is off by default.
                  admin { bind-host = "127.0.0.1", port = 0, tls = on }
                }
                pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
                """)
            .withFallback(
                ConfigFactory.parseMap(Map.of("actormesh.policies.directory", folder.toString())))
            .withFallback(ConfigFactory.parseResources("it.conf"))
            .withFallback(ConfigFactory.load())
            .resolve();
    return MeshNode.builder()
        .host(Probe.CONTRACT, () -> Probe.create("secured"))
        .config(config)
        .environment(
            Map.of(
                "MESH_SECRET",
                SECRET,
                "MESH_HOST",
                host.orElseThrow(),
                "MESH_PORT",
                port,
                "MESH_SEEDS",
                host.orElseThrow() + ":" + port))
        .start();
  }
}
