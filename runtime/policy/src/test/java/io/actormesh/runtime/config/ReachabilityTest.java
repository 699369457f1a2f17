package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the protections that follow from a node's addresses, without a profile. */
class ReachabilityTest {

  private static final String SECRET =
      "9b1d4c7e0a3f68521ec4b7d90f2a5863c1e7d40b9a2f6538e0c4b1d7a9f32650";
  private static final String HOST = "cluster.host = 10.0.0.6\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        HOST,
        "cluster.host = shop.example.org",
        "discovery.seeds = [\"10.0.0.7:7355\"]",
        HOST + "cluster.tls.enabled = off",
        HOST + "cluster.secret = none"
      })
  void meshBeyondLoopbackNeedsASecretAndTheErrorShowsItsCommand(String settings) {
    assertThat(findings(settings, Map.of("MESH_SECRET", "")))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.path()).isEqualTo("actormesh.cluster.secret");
              assertThat(finding.fix()).contains("openssl rand -hex 32", "MESH_SECRET");
            });
  }

  @Test
  void oneSecretGivesAReachableNodeTheProtectionsOfProduction() {
    NodeSettings settings =
        settings(HOST + "admin.bind-host = 0.0.0.0", Map.of("MESH_SECRET", SECRET));

    assertThat(settings.secured()).isTrue();
    assertThat(settings.tls().enabled()).isTrue();
    assertThat(settings.node().faults()).isFalse();
    assertThat(settings.isAdminOpen()).isFalse();
    assertThat(settings.admin().tls()).isTrue();
    assertThat(settings.admin().readRequiresToken()).isTrue();
    assertThat(settings.toString()).doesNotContain(SECRET);
  }

  @Test
  void secretFromTheEnvironmentStaysOutOfTheActorSystemsConfiguration() {
    Config loaded =
        LoadedSettings.load(config(HOST), Map.of("MESH_SECRET", SECRET), new Findings()).config();

    assertThat(loaded.root().render()).doesNotContain(SECRET);
  }

  @Test
  void declaredNetworkReplacesOnlyTheEncryption() {
    NodeSettings settings = settings(HOST, Map.of("MESH_ENCRYPTED_NETWORK", "on"));

    assertThat(settings.tls().enabled()).isFalse();
    assertThat(settings.secured()).isTrue();
    assertThat(settings.isAdminOpen()).isFalse();
  }

  @Test
  void loneContainerOpensOnlyItsIngress() {
    NodeSettings settings = settings("cluster.bind-host = 0.0.0.0", Map.of());

    assertThat(settings.node().bindHost()).isEqualTo("127.0.0.1");
    assertThat(settings.admin().bindHost()).isEqualTo("127.0.0.1");
    assertThat(settings.ingress().bindHost()).isEqualTo("0.0.0.0");
  }

  @Test
  void reachableAdminPortNeedsACertificateAndATokenInEveryProfile() {
    assertThat(findings("admin.bind-host = 0.0.0.0", Map.of()))
        .hasSize(2)
        .allSatisfy(finding -> assertThat(finding.fix()).contains("MESH_SECRET"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hunter2",
        "9b1d4c7e0a3f68521ec4b7d90f2a5863c1e7d40b9a2f6538",
        "abababababababababababababababababababababababababababababababab",
        "a long sentence that somebody could remember and guess",
        "$(openssl rand -hex 32)",
        SECRET + ",hunter2"
      })
  void guessableSecretIsRejectedWithoutBeingShown(String secret) {
    List<Finding> findings = findings(HOST, Map.of("MESH_SECRET", secret));

    assertThat(findings).extracting(Finding::path).containsExactly("actormesh.cluster.secret");
    assertThat(findings.toString()).doesNotContain(secret);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"" + SECRET + "\"\r\n",
        "q3Zr8+Lk1mWv/0xTn5bYc7HdJf2sAe9GuPi4oRwQ6tM=",
        SECRET + ", q3Zr8-Lk1mWv_0xTn5bYc7HdJf2sAe9GuPi4oRwQ6tM"
      })
  void secretIsAcceptedAsToolsWriteIt(String secret) {
    assertThat(settings(HOST, Map.of("MESH_SECRET", secret)).tls().enabled()).isTrue();
  }

  @Test
  void fileMustHaveOnlyValidSecrets(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("secret");
    Map<String, String> environment = Map.of("MESH_SECRET_FILE", file.toString());

    assertThat(findings(HOST, environment).toString()).contains("does not exist");
    Files.writeString(file, "# rotated\n");
    assertThat(findings(HOST, environment).toString()).contains("is empty");
    Files.writeString(file, SECRET + "\nhunter2\n");
    assertThat(findings(HOST, environment).toString())
        .contains("secret:2")
        .doesNotContain("hunter2");
    Files.writeString(file, "\uFEFF" + SECRET + " # current\r\n");
    assertThat(findings(HOST, environment)).isEmpty();
    assertThat(findings(HOST, Map.of("MESH_SECRET_FILE", SECRET)).toString())
        .doesNotContain(SECRET);
  }

  @Test
  void alternativesCannotBeCombined() {
    assertThat(findings(HOST, Map.of("MESH_SECRET", SECRET, "MESH_ENCRYPTED_NETWORK", "on")))
        .singleElement()
        .satisfies(finding -> assertThat(finding.problem()).contains("alternative"));
  }

  private static NodeSettings settings(String text, Map<String, String> environment) {
    return NodeSettings.load(config(text), environment);
  }

  private static List<Finding> findings(String text, Map<String, String> environment) {
    Findings findings = new Findings();
    var unused = NodeSettings.load(config(text), environment, findings);
    return findings.list();
  }

  private static Config config(String text) {
    return ConfigFactory.parseString("actormesh {\n" + text + "\n}")
        .withFallback(ConfigFactory.parseResources("reference.conf"))
        .resolve();
  }
}
