package io.actormesh.runtime.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.feature.Feature;
import io.actormesh.runtime.node.plan.ApplicationConfig;
import io.actormesh.runtime.node.plan.NodePlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeConfigTest {

  private static final String FLIGHT_RECORDER = "pekko.java-flight-recorder.enabled";
  private static final String HOOKS = "pekko.jvm-shutdown-hooks";
  private static final String NO_DRAIN_HOOK =
      "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off";

  @Test
  void pekkoFlightRecorderIsOffUnlessApplicationEnablesIt() {
    assertThat(isFlightRecorderEnabled("")).isFalse();
    assertThat(isFlightRecorderEnabled(FLIGHT_RECORDER + " = on")).isTrue();
  }

  @Test
  void arteryHasNoShutdownHookIfApplicationStopsTheNode() {
    assertThat(config("").system().getBoolean(HOOKS)).isTrue();
    assertThat(config(NO_DRAIN_HOOK).system().getBoolean(HOOKS)).isFalse();
  }

  @Test
  void shutdownHookOfArteryIsReportedIfItWouldPrecedeTheDrain() {
    NodeConfig risky = config(NO_DRAIN_HOOK + ", " + HOOKS + " = on");
    assertThat(risky.system().getBoolean(HOOKS)).isTrue();
    assertThat(risky.warnings().toString()).contains(HOOKS, "crash");
    assertThat(config(HOOKS + " = on").warnings().toString()).doesNotContain(HOOKS);
    assertThat(config(NO_DRAIN_HOOK + ", " + HOOKS + " = off").warnings().toString())
        .doesNotContain(HOOKS);
  }

  @Test
  void partitionLogIsFilteredUnlessApplicationConfiguresLogging() {
    String key = "pekko.logging-filter";
    assertThat(config("").system().getString(key)).isEqualTo(PartitionLogFilter.class.getName());
    assertThat(config(key + " = shop.Filter").system().getString(key)).isEqualTo("shop.Filter");
    for (String setting : List.of("pekko.loglevel = INFO", "pekko.use-slf4j = off")) {
      assertThat(config(setting).system().getString(key)).endsWith(".DefaultLoggingFilter");
    }
  }

  private static boolean isFlightRecorderEnabled(String settings) {
    return config(settings).system().getBoolean(FLIGHT_RECORDER);
  }

  private static NodeConfig config(String settings) {
    ApplicationConfig application = new ApplicationConfig();
    application.add(ConfigFactory.parseString(settings));
    NodePlan plan =
        NodePlan.of(
            application,
            Map.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            null,
            Feature::validateAll);
    return new NodeConfig(plan);
  }
}
