package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the validation of the Consul and external service settings. */
class ExternalKeysTest {

  @Test
  void serviceMayOmitSettingsWithDefaults() {
    assertThat(problems("external.billing {}")).isEmpty();
    assertThat(problems("external.billing { discovery = dns, deadline = 2 s, scheme = https }"))
        .isEmpty();
  }

  @Test
  void reportsInvalidAndUnknownServiceSettings() {
    assertThat(problems("external.billing { deadlin = 2 s, max-attempts = 0, scheme = ftp }"))
        .containsExactlyInAnyOrder(
            "actormesh.external.billing.deadlin",
            "actormesh.external.billing.max-attempts",
            "actormesh.external.billing.scheme");
  }

  @Test
  void reportsInvalidEndpointsAndHealthCheck() {
    assertThat(problems("external.billing.endpoints = [{ address = \"a:1\", labels.tier = gold }]"))
        .isEmpty();
    assertThat(
            problems(
                "external.billing { discovery = dns, health-check = health, endpoints = [{ address"
                    + " = a }, { address = \"b:1\", wieght = 2 }] }"))
        .containsExactlyInAnyOrder(
            "actormesh.external.billing.discovery",
            "actormesh.external.billing.health-check",
            "actormesh.external.billing.endpoints[0].address",
            "actormesh.external.billing.endpoints[1].wieght");
  }

  @Test
  void reportsInvalidConsulSettings() {
    assertThat(problems("consul { token = a, token-file = b, address = \"localhost:8500\" }"))
        .containsExactlyInAnyOrder("actormesh.consul.address", "actormesh.consul.token");
    assertThat(problems("consul { deregister-after = 10 s }"))
        .containsExactly("actormesh.consul.deregister-after");
  }

  private static List<String> problems(String settings) {
    Findings findings = new Findings();
    assertThat(
            NodeSettings.load(
                ConfigFactory.parseString("actormesh { " + settings + " }")
                    .withFallback(ConfigFactory.load()),
                Map.of(),
                findings))
        .isNotNull();
    return findings.list().stream().map(Finding::path).toList();
  }
}
