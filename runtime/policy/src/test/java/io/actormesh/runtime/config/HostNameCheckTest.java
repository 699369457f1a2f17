package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostNameCheckTest {

  /** Ignores the errors of the prod profile, which rejects the literal name localhost earlier. */
  private static Optional<Finding> check(String profile, String host) {
    return HostNameCheck.check(
        NodeSettings.load(
            ConfigFactory.load(),
            Map.of("MESH_PROFILE", profile, "MESH_HOST", host),
            new Findings()));
  }

  @Test
  void productionNodeWarnsAboutANameThatResolvesToLoopback() {
    assertThat(check("prod", "localhost").orElseThrow().problem())
        .contains("localhost resolves to the loopback address");
    assertThat(check("prod", "203.0.113.7")).isEmpty();
    assertThat(check("dev", "localhost")).isEmpty();
  }
}
