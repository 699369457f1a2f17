package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.settings.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteClusterKeysTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "west {}                                                   | west.addresses",
        "west { addresses = [\"h:1\"] }                          | west.certificate-file",
        "west { addresses = [h], certificate-file = c, key-file = k } | west.addresses",
        "local { addresses = [\"h:1\"], certificate-file = c, key-file = k } | local.addresses",
        "east { exports = [a], authority-file = ca }               | east.client-name",
        "east { exports = [a], client-name = e }                   | east.client-authority-file",
        "east { exports = [a], client-name = e, authority-file = ca, export = [b] } | east.export",
        "default.client-name = e                                   | default.client-name",
      })
  void incompleteOrInvalidSectionIsReported(String section, String key) {
    Findings findings = new Findings();

    var unused = NodeSettings.load(config(section), Map.of(), findings);

    assertThat(findings.errors())
        .extracting(Finding::path)
        .contains("actormesh.remote-clusters." + key);
  }

  @Test
  void clustersInheritTheDefaults() {
    Config config =
        config(
            """
            default { authority-file = ca, certificate-file = c, key-file = k }
            west.addresses = ["h:1", "[::1]:2"]
            east { exports = [a], client-name = e }
            """);
    Findings findings = new Findings();

    List<RemoteClusterSettings> clusters =
        LoadedSettings.load(config, Map.of(), findings).features().remoteClusters();

    assertThat(findings.errors()).isEmpty();
    assertThat(RemoteClusterSettings.callable(config)).containsExactly("west");
    assertThat(clusters.get(0).clientAuthorities()).contains(Path.of("ca"));
    assertThat(clusters.get(1).addresses())
        .containsExactly(new HostPort("h", 1), new HostPort("::1", 2));
  }

  private static Config config(String section) {
    return ConfigFactory.parseString("actormesh.remote-clusters { " + section + " }")
        .withFallback(ConfigFactory.load());
  }
}
