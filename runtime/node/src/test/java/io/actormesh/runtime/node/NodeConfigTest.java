package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeConfigTest {

  private static final String FLIGHT_RECORDER = "pekko.java-flight-recorder.enabled";

  @Test
  void pekkoFlightRecorderIsOffUnlessApplicationEnablesIt() {
    assertThat(isFlightRecorderEnabled("")).isFalse();
    assertThat(isFlightRecorderEnabled(FLIGHT_RECORDER + " = on")).isTrue();
  }

  private static boolean isFlightRecorderEnabled(String settings) {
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
            null);
    return new NodeConfig(plan).system().getBoolean(FLIGHT_RECORDER);
  }
}
