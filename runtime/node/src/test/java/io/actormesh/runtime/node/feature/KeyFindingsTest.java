package io.actormesh.runtime.node.feature;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.node.Greeter;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFindingsTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "identity", "argument:name", "header:x-tenant"})
  void acceptsValidKeys(String key) {
    assertThat(findings(key)).isEmpty();
  }

  @Test
  void rejectsFieldThatNoMessageHas() {
    assertThat(findings("argument:nmae"))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.severity()).isEqualTo(Finding.Severity.ERROR);
              assertThat(finding.path()).isEqualTo("actormesh.services.greeter.balance.key");
              assertThat(finding.problem()).contains("greeter").contains("nmae");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { allow = [anyone] }, { deny = [ingress], operations = [greet] }        | true
          { deny = [ingress], operations = [greet] }, { allow = [anyone] }        | false
          { allow = [ingress] }, { deny = [anyone] }                              | false
          { allow = [anyone] }, { deny = [anyone], operations = ["entities.*"] }  | false
          """)
  void rejectsDenyRuleThatAnAllowRuleShadows(String rules, boolean rejected) {
    var config =
        ConfigFactory.parseString("actormesh.services.greeter.access.rules = [" + rules + "]")
            .withFallback(ConfigFactory.defaultReference())
            .resolve();
    Findings findings = new Findings();
    AccessFindings.checkShadowedDenials(
        "greeter", ConfiguredPolicies.load(config, findings).current("greeter").access(), findings);
    assertThat(findings.errors()).hasSize(rejected ? 1 : 0);
  }

  private static List<Finding> findings(String key) {
    var config =
        ConfigFactory.parseMap(
                Map.of(
                    "actormesh.services.greeter.balance.key",
                    key,
                    "actormesh.ingress.baggage",
                    List.of("X-Tenant")))
            .withFallback(ConfigFactory.defaultReference())
            .resolve();
    Findings findings = new Findings();
    ConfiguredPolicies policies = ConfiguredPolicies.load(config, findings);
    findings.throwIfAny();
    KeyFindings.check(Greeter.CONTRACT, policies, findings);
    return findings.list();
  }
}
