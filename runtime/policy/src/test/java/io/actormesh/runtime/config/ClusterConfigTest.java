package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.lease.LeaseTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterConfigTest {

  @TempDir Path folder;

  @Test
  void defaultsConfigureASafeCluster() {
    Config config = config("node.version = 1.4.2");
    assertThat(config.getString("pekko.actor.provider")).isEqualTo("cluster");
    assertThat(config.getBoolean("pekko.actor.allow-java-serialization")).isFalse();
    assertThat(config.getInt("pekko.remote.artery.canonical.port")).isEqualTo(7355);
    assertThat(config.getInt("pekko.remote.artery.bind.port")).isEqualTo(7355);
    assertThat(config.getBoolean("pekko.remote.artery.propagate-harmless-quarantine-events"))
        .isFalse();
    assertThat(config.getDuration("pekko.remote.artery.advanced.give-up-system-message-after"))
        .hasDays(365);
    assertThat(config.getString("pekko.cluster.downing-provider-class"))
        .endsWith("SplitBrainResolverProvider");
    assertThat(LeaseTerms.of(config)).isEqualTo(new LeaseTerms(5_000, 7_000, 10_000, true));
    assertThat(config.getDuration("pekko.cluster.split-brain-resolver.stable-after"))
        .isGreaterThan(Duration.ofDays(365));
    assertThat(config.getDuration("pekko.cluster.down-removal-margin")).hasSeconds(15);
    assertThat(config.getString("pekko.cluster.app-version")).isEqualTo("1.4.2");
    assertThat(
            config.getDuration("pekko.coordinated-shutdown.phases.before-service-unbind.timeout"))
        .isGreaterThan(settings("").drain().timeout());
  }

  @ParameterizedTest
  @ValueSource(strings = {"without-majority = exit", "split-brain.strategy = keep-majority"})
  void resolverIsTheFallbackOfANodeThatMustExit(String setting) {
    assertThat(
            config("cluster." + setting)
                .getDuration("pekko.cluster.split-brain-resolver.stable-after"))
        .hasMinutes(3);
  }

  @Test
  void explicitValuesKeepTheirMeaning() {
    Config explicit =
        config("cluster { split-brain.stable-after = 7s, failure-detector.acceptable-pause = 1s }");

    assertThat(LeaseTerms.of(explicit)).isEqualTo(new LeaseTerms(1_000, 7_000, 7_000, true));
    assertThat(explicit.getDuration("pekko.cluster.failure-detector.heartbeat-interval"))
        .hasMillis(500);
  }

  @Test
  void resolverDecidesWithStrategiesThatDoNotCountMembers() {
    Config config = config("cluster.split-brain { strategy = keep-oldest, stable-after = 8s }");

    Config resolver = config.getConfig("pekko.cluster.split-brain-resolver");
    assertThat(resolver.getDuration("stable-after")).hasSeconds(8);
    assertThat(resolver.getDuration("down-all-when-unstable")).hasSeconds(32);
  }

  @Test
  void shortRemovalMarginRulesOutEarlyRemovals() {
    Config margin = ConfigFactory.parseString("pekko.cluster.down-removal-margin = 5s");

    assertThat(LeaseTerms.of(margin.withFallback(config(""))).removesEarly()).isFalse();
  }

  @Test
  void profileAppliesOnlyToSettingsWithoutExplicitValue() {
    Config standard = config("");
    Config fast = config("cluster.profile = fast");
    Config overridden = config("cluster { profile = fast, split-brain.stable-after = 20s }");

    assertThat(pause(standard)).hasSeconds(5);
    assertThat(pause(fast)).hasSeconds(3);
    assertThat(pause(overridden)).hasSeconds(3);
    assertThat(stableAfter(standard)).hasSeconds(7);
    assertThat(stableAfter(fast)).hasSeconds(4);
    assertThat(stableAfter(overridden)).hasSeconds(20);
    assertThat(fast.getDuration("pekko.cluster.gossip-interval"))
        .isLessThan(standard.getDuration("pekko.cluster.gossip-interval"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster.profile = standard",
        "cluster.profile = fast",
        "cluster.split-brain.strategy = keep-oldest",
        "cluster.split-brain.strategy = down-all",
        "cluster.split-brain { strategy = static-quorum, quorum-size = 3 }",
      })
  void splitBrainResolverIsAlwaysOnAndQuarantinePropagationAlwaysOff(String overrides) {
    // As on a real node, the cluster settings override the application's configuration.
    Config merged =
        config(overrides)
            .withFallback(
                ConfigFactory.parseString(
                    "pekko.cluster.downing-provider-class = \"\"\n"
                        + "pekko.remote.artery.propagate-harmless-quarantine-events = on"))
            .withFallback(ConfigFactory.load());

    assertThat(merged.getString("pekko.cluster.downing-provider-class"))
        .isEqualTo("org.apache.pekko.cluster.sbr.SplitBrainResolverProvider");
    assertThat(merged.getBoolean("pekko.remote.artery.propagate-harmless-quarantine-events"))
        .isFalse();
    assertThat(stableAfter(merged)).isPositive();
  }

  private static Duration pause(Config config) {
    return config.getDuration("pekko.cluster.failure-detector.acceptable-heartbeat-pause");
  }

  private static Duration stableAfter(Config config) {
    return config.getDuration(LeaseTerms.STABLE_AFTER);
  }

  @Test
  void bindAddressMayDifferFromCanonicalAddress() {
    Config config =
        config(
            "cluster { host = mesh-0.mesh, bind-host = 0.0.0.0, bind-port = 9000, encrypted-network = on }");
    assertThat(config.getString("pekko.remote.artery.canonical.hostname")).isEqualTo("mesh-0.mesh");
    assertThat(config.getInt("pekko.remote.artery.canonical.port")).isEqualTo(7355);
    assertThat(config.getString("pekko.remote.artery.bind.hostname")).isEqualTo("0.0.0.0");
    assertThat(config.getInt("pekko.remote.artery.bind.port")).isEqualTo(9000);
  }

  @Test
  void gossipUsesDedicatedDispatcher() {
    Config all = config("").withFallback(ConfigFactory.load());
    String dispatcher = all.getString("pekko.cluster.use-dispatcher");
    assertThat(all.hasPath(dispatcher + ".executor")).isTrue();
    assertThat(all.getString("pekko.cluster.distributed-data.use-dispatcher"))
        .isEqualTo(dispatcher);
  }

  @Test
  void clusterTrafficUsesTlsWithConfiguredFiles() throws IOException {
    Path pem = Files.createFile(folder.resolve("all.pem"));
    Config config =
        config(
            "cluster.tls { enabled = true, key-file = \"%\", certificate-file = \"%\","
                    .replace("%", pem.toString())
                + " authority-file = \"%\" }".replace("%", pem.toString()));
    assertThat(config.getString("pekko.remote.artery.transport")).isEqualTo("tls-tcp");
    assertThat(config.getString("pekko.remote.artery.ssl.ssl-engine-provider"))
        .endsWith("ClusterTlsEngines");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster.split-brain.strategy = keep-me       | cluster.split-brain.strategy",
        "cluster.split-brain.strategy = static-quorum | cluster.split-brain.strategy",
        "cluster.split-brain.stable-after = 0s        | cluster.split-brain.stable-after",
        "cluster.without-majority = wait              | cluster.without-majority",
        "cluster { without-majority = serve, split-brain.strategy = down-all } | cluster.without-majority",
        "cluster.profile = [fast]                     | cluster.profile",
        "cluster.port = 70000                         | cluster.port",
        "cluster.host = \"\"                          | cluster.host",
        "cluster.max-frame-size = 1k                  | cluster.max-frame-size",
        "cluster.registry.max-entry-size = 1          | cluster.registry.max-entry-size",
        "cluster.registry.max-entry-size = 253 KiB    | cluster.registry.max-entry-size",
        "cluster.tls.enabled = true                   | cluster.tls.key-file",
        "cluster.tls.identities = [{ ingress = on }]  | cluster.tls.identities[0].certificate",
        "node.version = 1.2.3.4.5                     | node.version",
        "discovery.method = seeds                     | discovery.method",
        "discovery { method = seeds, seeds = [mesh] } | discovery.seeds",
        "discovery.join-timeout = 0s                  | discovery.join-timeout",
        "consul.address = \"http://my_agent:8500\"    | consul.address",
        "consul.address = \"http://{agent}\"          | consul.address",
        "consul.key-file = client.key                 | consul.certificate-file",
      })
  void reportsAnInvalidSettingTogetherWithOtherErrors(String overrides, String key) {
    assertThatThrownBy(() -> config(overrides + ", link.connections = 0"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("actormesh." + key, "actormesh.link.connections");
  }

  @Test
  void nodeFormsItsOwnClusterByDefault() {
    FormationSettings formation =
        settings("").cluster().discovery().formation("mesh", 7626, "dns", false);

    assertThat(formation.method().describe()).isEqualTo("self");
    assertThat(formation.joinTimeout()).hasSeconds(60);
  }

  @ParameterizedTest
  @ValueSource(strings = {"consul.address", "tracing.endpoint", "ingress.openapi.server"})
  void invalidUrlIsReportedWithoutItsPassword(String key) {
    assertThatThrownBy(() -> settings(key + " = \"htp://ann:s3c/ret@agent:8500\""))
        .hasMessageContaining("htp://***@agent:8500")
        .hasMessageNotContaining("s3c");
  }

  @Test
  void settingsDoNotPrintTheConsulToken() {
    assertThat(settings("consul.token = s3cret").toString()).doesNotContain("s3cret");
  }

  private static Config config(String overrides) {
    return ClusterConfig.of(settings(overrides).clusterSettings());
  }

  private static NodeSettings settings(String overrides) {
    return NodeSettings.load(
        ConfigFactory.parseString(overrides).atKey("actormesh").withFallback(ConfigFactory.load()),
        Map.of());
  }
}
