package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsMigrationTest {

  private final Findings findings = new Findings();

  private List<Object> load(String settings) {
    Config config =
        ConfigFactory.parseString("actormesh { " + settings + " }")
            .withFallback(ConfigFactory.defaultReference());
    return List.of(
        NodeSettings.load(config, Map.of(), findings),
        ConfiguredPolicies.load(config, findings).current("cart"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "edition = 2027.1",
        "edition = \"2027.1\"",
        "edition = null",
        "ingress.access-log.file = null",
        "ingress.access-log.max-file-size = 64MiB",
        "ingress.access-log.max-files = 5",
        "context = explicit",
        "node.exempt-stored-data = off",
        "node.exempt-stored-data = false",
        "node.retry-unauthenticated-steps = on",
        "discovery.replace-silent-nodes = no",
        "ingress.limit-file-streams = true",
        "ingress.auth.recheck-streams = on",
        "ingress.access-log { logger = on, file = \"\", max-file-size = 64 MiB, max-files = 5 }",
        "state.purity-check = strict"
      })
  void removedSettingWithItsOnlyValueHasNoEffect(String setting) {
    assertThat(load(setting)).isEqualTo(load(""));
    assertThat(findings.list()).isEmpty();
  }

  @Test
  void removedSettingOfOneServiceLeavesItsOtherSettings() {
    assertThat(load("node.hosted.cart { context = explicit, weight = 2 }"))
        .isEqualTo(load("node.hosted.cart.weight = 2"));
    assertThat(findings.list()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "edition, 2027, Select edition 2027.1",
    "edition, 2027.10, Select edition 2027.1",
    "edition, '\"\"', Select edition 2027.1",
    "edition, [2027.1], Select edition 2027.1",
    "context, ambient, Bind every call",
    "node.hosted.cart.context, ambient, Bind every call",
    "node.exempt-stored-data, on, entities.*",
    "node.retry-unauthenticated-steps, off, Give a step a limit",
    "discovery.replace-silent-nodes, on, max-time-without-arbiter",
    "ingress.limit-file-streams, off, Declare maxBody",
    "ingress.auth.recheck-streams, false, reconnect",
    "ingress.access-log.logger, off, rolling file appender",
    "ingress.access-log.file, access.log, rolling file appender",
    "ingress.access-log.max-file-size, 1 GiB, rolling file appender",
    "ingress.access-log.max-files, 9, rolling file appender",
    "state.purity-check, warn, only in its fold",
    "discovery.outsider, serve, Open the cluster ports",
    "ingress.unknown-outcome-status, stateful, status 520",
    "services.default.instances, auto, as functions",
    "services.cart.instances, auto, as functions",
    "services.cart.execution, event-loop, set it to auto"
  })
  void removedBehaviorIsOneErrorWithItsUpgradeStep(String key, String value, String step) {
    var unused = load(key + " = " + value);

    assertThat(findings.errors())
        .singleElement()
        .asString()
        .contains("actormesh." + key, value, "has been removed", step);
  }

  @Test
  void errorDoesNotAdviseToRemoveTheEditionOnWhichOldNodesDepend() {
    var unused = load("edition = 2027");

    assertThat(findings.errors())
        .singleElement()
        .extracting(Finding::fix)
        .asString()
        .contains("use the expected value until")
        .doesNotContain("remove");
  }

  @Test
  void allRemovedBehaviorsAreReportedTogether() {
    var unused = load("edition = 2027, services { a.instances = auto, b.instances = auto }");

    assertThat(findings.errors())
        .extracting(Finding::path)
        .containsExactlyInAnyOrder(
            "actormesh.edition",
            "actormesh.services.a.instances",
            "actormesh.services.b.instances");
  }

  @Test
  void policyKeepsItsOtherSettingsWhenItsRemovedValuesAreReplaced() {
    Config policy =
        ConfigFactory.parseString("instances = auto, execution = event-loop, deadline = 27 s");

    assertThat(SettingsMigration.applyToPolicy("cart", policy, findings).root().unwrapped())
        .isEqualTo(Map.of("instances", "1", "execution", "auto", "deadline", "27 s"));
  }

  @Test
  void defaultsAreTheValuesThatTheAcceptedEditionSelected() {
    Config defaults = ConfigFactory.defaultReference().getConfig("actormesh");

    Map.ofEntries(
            Map.entry("cluster.max-time-without-arbiter", "2 m"),
            Map.entry("discovery.outsider", "wait"),
            Map.entry("ingress.auth.jwt.allow-bound-tokens", "off"),
            Map.entry("ingress.auth.jwt.allow-id-tokens", "off"),
            Map.entry("ingress.auth.jwt.max-token", "16 KiB"),
            Map.entry("ingress.unknown-input", "convert"),
            Map.entry("ingress.unknown-outcome-status", "all"),
            Map.entry("node.exempt-nested-calls", "on"),
            Map.entry("node.interrupt-functions-after", "10 s"),
            Map.entry("node.max-call-depth", "100"),
            Map.entry("services.default.balance.locality.mode", "auto"),
            Map.entry("services.default.instances", "1"),
            Map.entry("services.default.throttle.algorithm", "auto"),
            Map.entry("state.idle-connections", "2"),
            Map.entry("state.prefix-check", "strict"))
        .forEach((key, value) -> assertThat(defaults.getString(key)).as(key).isEqualTo(value));
  }
}
