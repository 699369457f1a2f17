package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.OperationDefaults;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests policy changes that reach a node that is already serving calls. */
class AppliedPoliciesTest {

  private final ConfiguredPolicies policies = ConfiguredPolicies.load(ConfigFactory.load());
  private final AppliedPolicies applied = new AppliedPolicies(policies);

  @Test
  void warnsAboutUnreadableSettingsUntilPolicyChanges() {
    put(1, "access.rules = [{ allow = [anyone], on = sundays }], hedging = on");
    assertThat(policies.of("greeter").current().access().otherwise()).isEqualTo(Otherwise.DENY);
    assertThat(applied.unreadable()).containsOnlyKeys("greeter");
    assertThat(applied.warnings())
        .hasSize(2)
        .anySatisfy(each -> assertThat(each).contains("cannot read access.rules[0].on"))
        .anySatisfy(each -> assertThat(each).contains("ignores hedging (unknown key)"));

    put(2, "deadline = 3 s");
    assertThat(policies.of("greeter").current().access().otherwise()).isEqualTo(Otherwise.AUTO);
    assertThat(applied.unreadable()).isEmpty();
    assertThat(applied.warnings()).isEmpty();
  }

  @Test
  void appliesRulesForOperationsMissingFromOlderContract() {
    policies.register("greeter", List.of(OperationDefaults.of("greeter", "greet")));
    put(
        1,
        "access.rules = [{ deny = [anyone], operations = [wave] }], operations.wave.deadline = 1"
            + " s");
    assertThat(applied.warnings()).isEmpty();
    assertThat(policies.of("greeter").current().access().rules()).hasSize(1);
  }

  private void put(long revision, String text) {
    applied.apply(
        new StoredPolicy("greeter", List.of(new PolicyRevision(revision, text, "ann", revision))));
  }
}
