package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the security settings that the admin port requires, depending on who can reach the port.
 */
class AdminRulesTest {

  private static final String PROD =
      "profile = prod, cluster.encrypted-network = on, cluster.host = 10.0.0.1, discovery.seeds = [\"10.0.0.2:7355\"]\n";
  private static final String FILES = "admin { certificate-file = a.pem, key-file = a.key }\n";
  private static final String TOKEN = "admin.token = 0123456789abcdef\n";

  @ParameterizedTest
  @ValueSource(strings = {"admin.token", "consul.token", "tracing.headers.authorization"})
  void invalidSecretIsNotPrinted(String key) {
    List<Finding> findings = findings(key + " = \"hunter2-01234\\n56789\"");

    assertThat(findings).extracting(Finding::path).contains("actormesh." + key);
    assertThat(findings.toString()).doesNotContain("hunter2");
  }

  @Test
  void prodRejectsExposedPortWithoutCertificateAndToken() {
    List<Finding> findings = findings(PROD);

    assertThat(findings)
        .extracting(Finding::path)
        .containsExactly("actormesh.admin.tls", "actormesh.admin.token-file");
    assertThat(findings.get(0).fix())
        .contains("actormesh.admin.certificate-file", "actormesh.admin.tls = off");
    assertThat(findings.get(1).fix()).contains("MESH_ADMIN_TOKEN", "actormesh.admin.read = open");
    assertThat(findings(PROD + FILES)).hasSize(1);
    assertThat(findings(PROD + TOKEN)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FILES + TOKEN,
        "ingress.tls { certificate-file = a.pem, key-file = a.key }\n" + TOKEN,
        FILES + "admin.token-file = tokens",
        FILES + "admin.read = open",
        "admin.tls = off\n" + TOKEN,
        "admin.bind-host = 127.0.0.1"
      })
  void prodAcceptsSecuredPortOrExplicitOptOut(String settings) {
    assertThat(findings(PROD + settings)).isEmpty();
  }

  @Test
  void adminCertificateDefaultsToIngressCertificate() {
    String ingress = "ingress.tls { certificate-file = ingress.pem, key-file = ingress.key }\n";

    assertThat(settings(PROD + TOKEN + ingress).admin().certificate())
        .hasValueSatisfying(files -> assertThat(files.key()).hasToString("ingress.key"));
    assertThat(settings(PROD + TOKEN + ingress + FILES).admin().certificate())
        .hasValueSatisfying(files -> assertThat(files.key()).hasToString("a.key"));
    assertThat(settings(ingress).admin().tls()).isFalse();
    assertThat(settings(FILES).admin().tls()).isTrue();
  }

  @Test
  void devBindsToLoopbackByDefault() {
    String node = "cluster { host = 10.0.0.1, encrypted-network = on }\n";

    assertThat(settings(node).admin().bindHost()).isEqualTo("127.0.0.1");
    assertThat(settings(node + FILES + TOKEN + "admin.bind-host = 0.0.0.0").admin().bindHost())
        .isEqualTo("0.0.0.0");
  }

  @Test
  void discoveryRequiresReachableContactPort() {
    String consul =
        "cluster { host = 10.0.0.1, encrypted-network = on }, discovery.method = consul\n";

    assertThat(findings(consul))
        .extracting(Finding::path)
        .containsExactly("actormesh.discovery.contact-port");
    assertThat(settings(consul + "discovery.contact-port = 7627").hasContactPort()).isTrue();
    assertThat(
            settings(consul + TOKEN + "admin { bind-host = 10.0.0.1, tls = off }").hasContactPort())
        .isFalse();
    assertThat(settings("discovery { method = dns, contact-port = 7626 }").hasContactPort())
        .as("the contact port is the admin port")
        .isFalse();
  }

  private static NodeSettings settings(String text) {
    Findings findings = new Findings();
    NodeSettings settings = load(text, findings);
    assertThat(findings.list()).isEmpty();
    return settings;
  }

  private static List<Finding> findings(String text) {
    Findings findings = new Findings();
    assertThat(load(text, findings)).isNotNull();
    return findings.list();
  }

  private static NodeSettings load(String text, Findings findings) {
    return NodeSettings.load(
        ConfigFactory.parseString("actormesh {\n" + text + "\n}")
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve(),
        Map.of(),
        findings);
  }
}
