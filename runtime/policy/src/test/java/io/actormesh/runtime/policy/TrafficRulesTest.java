package io.actormesh.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.Selector;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.router.traffic.TrafficRule.Fallback;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.StrictConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficRulesTest {

  private static final String GROUPS =
      """
      groups {
        canary { version = "2.1" }
        gold { zone = [eu-1, eu-2], tier = gold, beta = "" }
      }
      """;

  @Test
  void groupIsDefinedByLabels() {
    ConfiguredPolicies policies = policies(GROUPS);
    assertThat(policies.groups().find("gold"))
        .contains(
            new Selector(
                Map.of(
                    "zone", Set.of("eu-1", "eu-2"), "tier", Set.of("gold"), "beta", Set.of(""))));
    assertThat(policies.groups().find("tier:gold")).contains(Selector.of("tier", "gold"));
    assertThat(policies.groups().find("silver")).isEmpty();
  }

  @Test
  void parsesRulesInOrder() {
    assertThat(
            routes(
                """
                [
                  { when { "header:X-Canary" = "*", identity = [ann, bob], group = gold }, to = canary }
                  { split { canary = 5, "version:1" = 95 }, key = "argument:customer.id", fallback = any }
                ]
                """))
        .containsExactly(
            new TrafficRule(
                new CallMatch(
                    Map.of(
                        attribute("header:x-canary"),
                        Set.of("*"),
                        attribute("identity"),
                        Set.of("ann", "bob")),
                    Set.of("gold")),
                Map.of("canary", 1),
                Optional.empty(),
                Fallback.SPLIT),
            new TrafficRule(
                CallMatch.ALL,
                Map.of("canary", 5, "version:1", 95),
                Optional.of(attribute("argument:customer.id")),
                Fallback.ANY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{ to = canry }]                                 | routes[0].to         | Did you mean canary?
          [{ to = canary }, { split { gold = 1, x = 1 } }] | routes[1].split      | unknown group x
          [{ split { canary = 0, gold = 0 } }]             | routes[0].split      | above 0
          [{ split { canary = -1 } }]                      | routes[0].split.canary | 0 to 1000000
          [{ }]                                            | routes[0].to         | exactly one of the settings
          [{ to = canary, split { gold = 1 } }]            | routes[0].to         | exactly one of the settings
          [{ to = canary, when { hedaer = x } }]           | routes[0].when.hedaer | header:<name>
          [{ to = canary, when { group = glod } }]         | routes[0].when       | Did you mean gold?
          [{ to = canary, when { group = [] } }]           | routes[0].when       | group list is empty
          [{ to = canary, key = group }]                   | routes[0].key        | argument:<field>
          [{ to = canary, fallback = all }]                | routes[0].fallback   | any, none, split
          [{ to = canary, key = colour }]                  | routes[0].key        | argument:<field>
          [{ to = canary, wen { identity = x } }]          | routes[0].wen        | Did you mean
          canary                                           | routes               | list of sections
          """)
  void reportsInvalidRuleWithPath(String rules, String path, String text) {
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> routes(rules));
    assertThat(exception.findings()).hasSize(1);
    assertThat(exception.findings().get(0).path()).isEqualTo("actormesh.services.greeter." + path);
    assertThat(exception.getMessage()).contains(text);
  }

  @Test
  void publishedRulesAreRenderedInConfigSyntax() {
    ConfiguredPolicies policies = policies(GROUPS);
    List<TrafficRule> rules =
        routes("[{ when { \"argument:a.b\" = 1 }, split { canary = 5, \"version:1.2\" = 95 } }]");
    policies.publish("greeter", withRoutes(policies.of("greeter").current(), rules));

    assertThat(policies.of("greeter").current().traffic().routes()).isEqualTo(rules);
    EffectivePolicy.Value rendered = policies.effective("greeter").values().get("routes");
    assertThat(rendered).isNotNull();
    assertThat(rendered.level()).isEqualTo(EffectivePolicy.Level.PUBLISHED);
    assertThat(rendered.value())
        .isEqualTo(
            List.of(
                Map.of(
                    "when",
                    Map.of("argument:a.b", Set.of("1")),
                    "split",
                    Map.of("canary", 5, "version:1.2", 95),
                    "fallback",
                    "split")));

    List<TrafficRule> unknown =
        List.of(
            new TrafficRule(CallMatch.ALL, Map.of("nobody", 1), Optional.empty(), Fallback.SPLIT));
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(
            () ->
                policies.publish("greeter", withRoutes(policies.of("greeter").current(), unknown)))
        .withMessageContaining("unknown group nobody");
  }

  @Test
  void allRuleTypesRejectUnknownCallerGroup() {
    ConfigurationException exception =
        catchThrowableOfType(
            ConfigurationException.class,
            () ->
                policies(
                    """
                    services.greeter {
                      faults = [{ when { group = x }, refuse = on }]
                      mirror = [{ when { group = x }, to = "version:2" }]
                      priorities = [{ when { group = x }, priority = high }]
                      throttle.quota = [{ name = all, when { group = x }, rate = 1 }]
                    }
                    """));
    assertThat(exception.findings())
        .extracting(finding -> finding.path().replace("actormesh.services.greeter.", ""))
        .containsExactlyInAnyOrder(
            "faults[0].when", "mirror[0].when", "priorities[0].when", "throttle.quota[0].when");
  }

  @Test
  void rejectsMirroringToUnknownGroup() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> policies("services.greeter.mirror = [{ to = canary, share = 0.1 }]"))
        .withMessageContaining("greeter.mirror[0].to")
        .withMessageContaining("unknown group canary");
  }

  @Test
  void rejectsMirroringOfNonIdempotentOperation() {
    ConfiguredPolicies policies =
        policies(
            GROUPS
                + "services.greeter.mirror = ["
                + "{ when { operation = greet }, to = canary }, { to = canary }]");
    OperationDefaults greet = OperationDefaults.of("greeter", "greet");
    OperationDefaults idempotent =
        new OperationDefaults("greeter", "look", Optional.empty(), Optional.empty(), true, true);
    Findings findings = new Findings();
    policies.register("greeter", List.of(greet, idempotent), findings);
    assertThat(findings.list())
        .extracting(Finding::path)
        .containsExactly("actormesh.services.greeter.mirror[0]");
  }

  @Test
  void reportsUnmatchableRulesWhenContractIsRegistered() {
    String rules =
        """
        services.default.routes = [{ when { "argument:other" = x }, to = canary }]
        services.greeter {
          routes = [
            { when { operation = [greet, gret], "argument:name" = x }, to = canary }
            { to = canary, key = "argument:nme" }
          ]
          faults = [{ when { "argument:nme" = x }, refuse = on }]
          balance.key = "argument:nme"
          priorities = [{ when { operation = gret }, priority = high }]
        }
        """;
    ConfiguredPolicies policies = policies(GROUPS + rules);
    Findings findings = new Findings();
    List<OperationDefaults> greet = List.of(OperationDefaults.of("greeter", "greet"));
    policies.register("greeter", greet, "name"::equals, findings);
    policies.register("plain", List.of(), "name"::equals, findings);
    assertThat(findings.list())
        .extracting(finding -> finding.path().replace("actormesh.services.greeter.", ""))
        .containsExactly(
            "routes[0].when",
            "faults[0].when",
            "priorities[0].when",
            "routes[1].key",
            "balance.key");
    assertThat(findings.list().get(0).fix()).isEqualTo("Did you mean greet?");
  }

  @Test
  void renderedRulesRoundTrip() {
    ServicePolicy policy =
        policies(
                GROUPS
                    + """
                    services.greeter {
                      routes = [{ when { identity = [a, b], group = ["zone:x", gold] }, to = canary, fallback = none }]
                      faults = [{ when { caller = x }, share = 0.25, delay = 1500 ms }]
                      mirror = [{ to = canary, share = 0.5, ignore = [id, a.b], values = off }]
                      priorities = [{ when { "header:x-tier" = gold }, priority = high }]
                      session { cookie = c, header = Mesh-Session }
                    }
                    """)
            .of("greeter")
            .current();
    Map<String, Object> rendered = new HashMap<>();
    TrafficKeys.ALL.forEach(
        key -> rendered.put(key.path(), ConfigValueFactory.fromAnyRef(key.render(policy))));
    Findings findings = new Findings();
    StrictConfig section =
        StrictConfig.at("actormesh.services.greeter", ConfigFactory.parseMap(rendered), findings);
    SettingsLayer reparsed =
        SettingsLayer.read(section, TrafficKeys.ALL, EffectivePolicy.Level.DEFAULT);
    assertThat(findings.list()).isEmpty();
    assertThat(TrafficKeys.of(reparsed)).isEqualTo(policy.traffic());
  }

  @Test
  void rejectsFaultRulesIfFaultInjectionIsDisabled() {
    ConfiguredPolicies policies =
        policies("services.greeter.faults = [{ delay = 1 s }], services.other.faults = []");
    Findings findings = new Findings();
    policies.forbidFaults(findings);
    assertThat(findings.list())
        .extracting(Finding::path)
        .containsExactly("actormesh.services.greeter.faults");
    Findings later = new Findings();
    policies.overlay(
        Map.of("other", ConfigFactory.parseString("faults = [{ refuse = on }]")), later);
    assertThat(later.errors()).hasSize(2);
  }

  private static CallAttribute attribute(String text) {
    return CallAttribute.parse(text).orElseThrow();
  }

  private static List<TrafficRule> routes(String rules) {
    ConfiguredPolicies policies = policies(GROUPS + "services.greeter.routes = " + rules);
    return policies.of("greeter").current().traffic().routes();
  }

  private static ConfiguredPolicies policies(String actormesh) {
    return ConfiguredPolicies.load(
        ConfigFactory.parseString("actormesh {\n" + actormesh + "\n}")
            .withFallback(ConfigFactory.load()));
  }

  private static ServicePolicy withRoutes(ServicePolicy policy, List<TrafficRule> routes) {
    return new ServicePolicy(
        policy.service(),
        policy.codec(),
        policy.execution(),
        policy.instances(),
        policy.maxPayload(),
        policy.balance(),
        policy.ejection(),
        new TrafficPolicy(routes, List.of(), List.of(), List.of(), SessionPolicy.NONE, List.of()),
        policy.access(),
        policy.throttle(),
        policy.retryBudget(),
        policy.restart(),
        policy.health(),
        policy.defaults(),
        policy.operations(),
        policy.blockingThreads());
  }

  @Test
  void quotasAreParsedAndRoundTrip() {
    ConfiguredPolicies policies =
        policies(
            """
            services.greeter.throttle.quota = [
              { name = all, rate = 1000 }
              { name = tenants, when { operation = greet }, key = "header:X-Tenant", rate = 5, burst = 9 }
              { name = ingress, when { route = ["GET /greeter/{name}", ""] }, rate = 100 }
            ]
            """);
    ServicePolicy policy = policies.of("greeter").current();
    assertThat(policy.headers()).containsExactly("x-tenant");
    assertThat(policy.throttle().quotas())
        .extracting(quota -> quota.rate().burst())
        .containsExactly(1000L, 9L, 100L);
    assertThat(policy.throttle().quotas().get(2).routes())
        .containsExactlyInAnyOrder("GET /greeter/{name}", "");
    policies.publish("greeter", policy);
    assertThat(policies.of("greeter").current()).isEqualTo(policy);
  }

  @Test
  void rejectsInvalidQuotas() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(
            () ->
                policies(
                    """
                    services.greeter.throttle.quota = [
                      { name = one, rate = 0 }
                      { name = one, rate = 1, brst = 2 }
                      { name = two, rate = 1, key = tenant }
                    ]
                    """))
        .withMessageContaining("quota[0].rate")
        .withMessageContaining("duplicate quota name")
        .withMessageContaining("burst")
        .withMessageContaining("header:<name>");
  }
}
