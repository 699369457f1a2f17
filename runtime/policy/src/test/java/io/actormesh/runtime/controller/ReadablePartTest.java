package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how this release reads policies that a later release may have written. */
class ReadablePartTest {

  private static final String PROTECTION =
      """
      access { default = allow, rules = [{ deny = ["service:reports"] }] }
      throttle { rate = 60, burst = 100 }
      """;

  private final ConfiguredPolicies policies = ConfiguredPolicies.load(ConfigFactory.load());

  @Test
  void unknownKeyIsIgnoredWithoutAffectingOtherSettings() {
    ReadablePart part =
        read(PROTECTION + "balance.clairvoyance = on, hedging { after = 5 ms }, deadline = 3 s");

    assertThat(paths(part.ignored())).containsExactlyInAnyOrder("balance.clairvoyance", "hedging");
    assertThat(part.unreadable()).isEmpty();
    ServicePolicy policy = adopt(part);
    assertThat(policy.access().rules()).hasSize(1);
    assertThat(policy.throttle().rate()).isEqualTo(60);
    assertThat(policy.defaults().deadline()).hasSeconds(3);
  }

  @Test
  void unknownValueIsIgnored() {
    ReadablePart part = read(PROTECTION + "balance.algorithm = oracle, priority = urgent");
    assertThat(paths(part.ignored())).containsExactlyInAnyOrder("balance.algorithm", "priority");
    assertThat(adopt(part).throttle().burst()).isEqualTo(100);
  }

  @Test
  void ruleWithUnknownKeyIsIgnoredEntirely() {
    String routes =
        "routes = [{ to = \"version:1\", at-night = on }, { to = \"version:2\", when { caller = a }"
            + " }]";
    ReadablePart part = read(PROTECTION + routes);
    assertThat(paths(part.ignored())).containsExactly("routes[0].at-night");
    assertThat(adopt(part).traffic().routes())
        .singleElement()
        .satisfies(rule -> assertThat(rule.split()).containsKey("version:2"));
  }

  @Test
  void unreadableAccessRuleDeniesAllCalls() {
    for (String access :
        List.of(
            "access.rules = [{ allow = [anyone], on-weekdays = on }, { deny = [\"service:a\"] }]",
            "access.rules = [{ deny = [\"tenant:acme\"] }]",
            "access { second-factor = required }")) {
      ReadablePart part = read(access + ", throttle.rate = 60, deadline = 3 s");
      assertThat(part.unreadable()).as(access).isNotEmpty();
      ServicePolicy policy = adopt(part);
      assertThat(policy.access().otherwise()).isEqualTo(Otherwise.DENY);
      assertThat(policy.access().rules())
          .as("some callers are exempt from access.default, so a deny rule is required")
          .singleElement()
          .satisfies(rule -> assertThat(rule.callers()).hasToString("[anyone]"));
      assertThat(policy.throttle().rate()).isEqualTo(60);
      assertThat(policy.defaults().deadline()).hasSeconds(3);
    }
  }

  @Test
  void unreadableLimitKeepsPreviousLimits() {
    Config before = ConfigFactory.parseString("throttle { rate = 10 }, deadline = 9 s");
    ReadablePart part =
        ReadablePart.of(
            "greeter",
            ConfigFactory.parseString("throttle { rate = \"600/min\" }, deadline = 3 s"),
            before,
            this::validate);
    assertThat(paths(part.unreadable())).containsExactly("throttle.rate");
    ServicePolicy policy = adopt(part);
    assertThat(policy.throttle().rate()).isEqualTo(10);
    assertThat(policy.access().otherwise()).isEqualTo(Otherwise.AUTO);
    assertThat(policy.defaults().deadline()).hasSeconds(3);
  }

  @Test
  void conflictWithLocalSettingsKeepsAccessAndThrottleSettings() {
    ConfiguredPolicies localPolicies =
        ConfiguredPolicies.load(
            ConfigFactory.parseString("actormesh.services.greeter.restart.max-backoff = 1 s")
                .withFallback(ConfigFactory.load()));
    ReadablePart part =
        ReadablePart.of(
            "greeter",
            ConfigFactory.parseString(PROTECTION + "restart.min-backoff = 5 s"),
            ConfigFactory.empty(),
            settings -> localPolicies.judge(Map.of("greeter", settings)));
    assertThat(part.unreadable()).isEmpty();
    assertThat(part.settings()).isEqualTo(ConfigFactory.parseString(PROTECTION));
  }

  private ReadablePart read(String settings) {
    return ReadablePart.of(
        "greeter", ConfigFactory.parseString(settings), ConfigFactory.empty(), this::validate);
  }

  private List<Finding> validate(Config settings) {
    return policies.judge(Map.of("greeter", settings));
  }

  private ServicePolicy adopt(ReadablePart part) {
    assertThat(policies.adopt(Map.of("greeter", part.settings()))).isEmpty();
    return policies.of("greeter").current();
  }

  private static List<String> paths(List<Finding> findings) {
    return findings.stream()
        .map(each -> SettingPath.of("greeter", each.path()).toString())
        .toList();
  }
}
