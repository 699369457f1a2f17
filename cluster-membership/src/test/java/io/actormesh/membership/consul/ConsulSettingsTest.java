package io.actormesh.membership.consul;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsulSettingsTest {

  /**
   * Verifies that the constructor of the first release, which has no client certificate parameters,
   * still works.
   */
  @Test
  void acceptsCaFileWithoutClientCertificate() {
    Path authority = Path.of("consul-ca.pem");

    ConsulSettings settings =
        new ConsulSettings(
            URI.create("https://127.0.0.1:8501"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(authority),
            Duration.ofSeconds(5),
            Duration.ofSeconds(15),
            Duration.ofMinutes(1),
            false,
            List.of());

    assertThat(settings.tls().files().authorities()).contains(authority);
    assertThat(settings.tls().files().certificate()).isEmpty();
  }
}
