package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kind of policy, with a check that detects its effect in the metrics.
 *
 * @param settings the policy settings for the {@code probe} service
 * @param seen returns whether the metrics show the effect of the policy
 */
record PolicyKind(String name, String settings, Callable<Boolean> seen) {

  /**
   * The number of calls to sample, which is large enough that the expected routing is unlikely to
   * occur by chance.
   */
  private static final int MIN_SAMPLE_SIZE = 50;

  private static final Pattern SERVED =
      Pattern.compile("mesh_calls_total\\{caller=\"driver\",.*endpoint=\"([^\"]+)\".*} ([0-9.E]+)");

  /**
   * Returns one policy of each kind. The mesh must have the nodes {@code left} and {@code right},
   * each in a zone of the same name, which serve the calls of {@code driver}.
   */
  static List<PolicyKind> all(URI driver, URI left, URI right) {
    return List.of(
        new PolicyKind(
            "balance",
            // All calls of the driver use the same number, so they hash to one endpoint.
            "balance { algorithm = maglev, key = \"argument:number\" }",
            () -> sampleCallsByEndpoint(driver).size() == 1),
        new PolicyKind(
            "failover",
            "balance.locality { mode = nearest, order = [\"zone:right\"] }",
            () -> {
              Map<String, Double> shares = sampleCallsByEndpoint(driver);
              double all = shares.values().stream().mapToDouble(calls -> calls).sum();
              return shares.getOrDefault("right/0", 0.0) > 0.8 * all;
            }),
        new PolicyKind(
            "routes",
            "routes = [{ to = \"zone:left\" }]",
            () -> sampleCallsByEndpoint(driver).keySet().equals(Set.of("left/0"))),
        new PolicyKind(
            "flow",
            "throttle { rate = 1, shadow = on }",
            () -> isIncreasing(driver, "mesh_caller_spared_total{")),
        new PolicyKind(
            "access",
            "access { default = deny, dry-run = on }",
            () -> isIncreasing(left, "mesh_access_denied_total{")),
        new PolicyKind(
            "health",
            "health { unhealthy-threshold = 1, healthy-threshold = 100 }",
            () -> sum(right, "mesh_health_check_passing{") == 0));
  }

  /**
   * Applies the policy and then reverts it. Asserts that its effect is absent before the change and
   * visible after it.
   *
   * @param policies the URI of the service's policy in the admin API of any node
   * @return the milliseconds from the request until all nodes had applied the policy, and until its
   *     effect was visible
   */
  double[] applyAndRevert(URI policies) throws IOException {
    await()
        .alias("no effect of " + name)
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(20))
        .until(() -> !seen.call());
    long start = System.nanoTime();
    assertThat(Http.put(policies, settings).body()).contains("\"missing\" : { }");
    double applied = (System.nanoTime() - start) / 1e6;
    await()
        .alias(name)
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(20))
        .until(seen);
    double effect = (System.nanoTime() - start) / 1e6;
    assertThat(Http.put(policies, "{}").status()).isEqualTo(200);
    return new double[] {applied, effect};
  }

  /** Returns the number of calls per endpoint in a sample of the driver's next calls. */
  private static Map<String, Double> sampleCallsByEndpoint(URI driver) throws Exception {
    Map<String, Double> before = callsByEndpoint(driver);
    Map<String, Double> now;
    do {
      ClosedLoopLoad.pause(Duration.ofMillis(20));
      now = callsByEndpoint(driver);
      now.replaceAll((endpoint, calls) -> calls - before.getOrDefault(endpoint, 0.0));
      now.values().removeIf(calls -> calls == 0);
    } while (now.values().stream().mapToDouble(calls -> calls).sum() < MIN_SAMPLE_SIZE);
    return now;
  }

  private static boolean isIncreasing(URI metrics, String family) throws Exception {
    double before = sum(metrics, family);
    ClosedLoopLoad.pause(Duration.ofMillis(50));
    return sum(metrics, family) > before;
  }

  private static Map<String, Double> callsByEndpoint(URI driver) throws IOException {
    Map<String, Double> served = new TreeMap<>();
    Matcher calls = SERVED.matcher(Http.get(driver));
    while (calls.find()) {
      served.merge(calls.group(1), Double.parseDouble(calls.group(2)), Double::sum);
    }
    return served;
  }

  /** Waits until the health checks of a node's services pass again. */
  static void awaitHealthy(URI metrics) {
    await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> sum(metrics, "mesh_health_check_passing{") == 1);
  }

  private static double sum(URI metrics, String family) throws IOException {
    return Http.get(metrics)
        .lines()
        .filter(line -> line.startsWith(family))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
