package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ExternalDefaults;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests access to external services in the {@code prod} profile. */
class ExternalAccessTest {

  private final AccessGate prod =
      new AccessGate(
          () -> new CallingNode("n1", "", 0),
          true,
          node -> Optional.of(group -> false),
          (service, operation, caller, dryRun) -> () -> {});

  private boolean allows(String settings, String caller) {
    ConfiguredPolicies policies =
        ConfiguredPolicies.load(
            ConfigFactory.parseString("actormesh.services { " + settings + " }")
                .withFallback(ConfigFactory.load()));
    AccessPolicy access =
        policies
            .ofExternal("billing", new ExternalDefaults(Duration.ofSeconds(5), 2, 256, false))
            .current()
            .access();
    return prod.of("billing", "GET").externalRefusal(access, caller, null) == null;
  }

  @Test
  void serviceWithoutRulesIsOpen() {
    assertThat(allows("", "shop")).isTrue();
    assertThat(allows("", "ingress@n1")).isTrue();
  }

  @Test
  void accessSettingsOfDefaultPolicyApply() {
    assertThat(allows("default.access.default = deny", "shop")).isFalse();
    assertThat(allows("default.access.default = deny", "ingress@n1")).isFalse();
    String rules = "default.access.rules = [{ deny = [\"service:shop\"] }]";
    assertThat(allows(rules, "shop")).isFalse();
    assertThat(allows(rules, "ingress@n1")).isTrue();
    assertThat(allows(rules + ", billing.access.rules = []", "shop")).isTrue();
  }

  @Test
  void ownRulesDenyCallersThatMatchNone() {
    String rules = "billing.access.rules = [{ allow = [\"service:shop\"] }]";

    assertThat(allows(rules, "shop")).isTrue();
    assertThat(allows(rules, "other")).isFalse();
    assertThat(allows("billing.access.default = deny", "shop")).isFalse();
  }
}
