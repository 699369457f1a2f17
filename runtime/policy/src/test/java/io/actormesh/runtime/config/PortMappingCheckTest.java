package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortMappingCheckTest {

  private static Optional<Finding> check(String settings) {
    return PortMappingCheck.check(
        NodeSettings.load(
            ConfigFactory.parseString("actormesh { " + settings + " }")
                .withFallback(ConfigFactory.defaultReference()),
            Map.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster.bind-port = 17355",
        "cluster { host = 203.0.113.7, bind-host = 0.0.0.0, encrypted-network = on }"
      })
  void reportsRandomLinkPortBehindNat(String mapping) {
    assertThat(check(mapping).orElseThrow().fix()).contains("MESH_LINK_PORT");
    assertThat(check(mapping + ", link.port = 7356")).isEmpty();
  }

  @Test
  void listeningOnAllInterfacesIsNotNat() {
    assertThat(check("cluster.bind-host = 0.0.0.0")).isEmpty();
  }
}
