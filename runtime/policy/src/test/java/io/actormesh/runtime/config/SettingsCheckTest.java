package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsCheckTest {

  private static final String PROD =
      "profile = prod, cluster.encrypted-network = on, admin.bind-host = localhost, cluster.host = 10.0.0.1, discovery.seeds ="
          + " [\"10.0.0.1:7355\"]";

  private static final Map<String, Duration> DEADLINES =
      Map.of("greeter/greet", Duration.ofSeconds(15), "greeter/wave", Duration.ofSeconds(1));

  @Test
  void defaultsProduceNoFindings() {
    assertThat(check("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ingress.request-timeout = 30 s | ingress.request-timeout",
        "ingress.request-timeout = 80 s | ingress.idle-timeout",
        "ingress.max-deadline = 70 s | ingress.idle-timeout",
        "ingress.idle-timeout = 35 s | ingress.idle-timeout",
        "node.labels { team-name = a, team_name = b } | node.labels",
        "drain.patience = 27 s | drain.patience",
        "ingress.max-connections = 1023 | ingress.max-connections",
        "cluster.encrypted-network = on, discovery.seeds = [\"10.0.0.1:7355\"] | cluster.host",
        "cluster.encrypted-network = on, cluster.host = 10.0.0.2, discovery.seeds = [\"localhost:7355\"] | cluster.host",
      })
  void warnsAboutInconsistentSettings(String text, String key) {
    assertThat(check(text))
        .singleElement()
        .satisfies(f -> assertThat(f.path()).isEqualTo("actormesh." + key))
        .satisfies(f -> assertThat(f.severity()).isEqualTo(Finding.Severity.WARNING));
  }

  @Test
  void warningNamesOperationWithLongestDeadline() {
    assertThat(check("ingress.request-timeout = 1 s, ingress.max-deadline = 2 s"))
        .singleElement()
        .satisfies(f -> assertThat(f.problem()).contains("greeter/greet (15 s)"));
  }

  @Test
  void skipsHttpTimeoutChecksWithoutIngress() {
    assertThat(check("ingress.port = \"\", ingress.request-timeout = 1 s")).isEmpty();
  }

  @Test
  void prodWarnsAboutMissingVersion() {
    assertThat(check(PROD)).extracting(Finding::path).containsExactly("actormesh.node.version");
  }

  @Test
  void missingTlsFileIsAnError(@TempDir Path directory) throws IOException {
    Path existing = Files.writeString(directory.resolve("there.pem"), "x");
    String tls =
        "cluster.tls { enabled = on, key-file = \"%s\", certificate-file = \"%s\","
            + " authority-file = \"%s.not\" }";

    assertThat(check(tls.replace("%s", existing.toString())))
        .singleElement()
        .satisfies(f -> assertThat(f.path()).isEqualTo("actormesh.cluster.tls.authority-file"))
        .satisfies(f -> assertThat(f.severity()).isEqualTo(Finding.Severity.ERROR));
  }

  @Test
  void rejectsUnknownHostedService() {
    NodeSettings settings = settings("node.services = [greeter, pricng]");

    assertThat(SettingsCheck.checkHostedServices(settings, Set.of("greeter", "pricing")))
        .singleElement()
        .satisfies(f -> assertThat(f.fix()).isEqualTo("Did you mean pricing?"));
    assertThat(SettingsCheck.checkHostedServices(settings(""), Set.of())).isEmpty();
  }

  private static List<Finding> check(String text) {
    return SettingsCheck.check(settings(text), DEADLINES);
  }

  private static NodeSettings settings(String text) {
    return NodeSettings.load(
        ConfigFactory.parseString("actormesh {\n" + text + "\n}")
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve(),
        Map.of());
  }
}
