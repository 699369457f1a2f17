package io.actormesh.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.resilience.RetrySettings;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfiguredPoliciesTest {

  private static final OperationDefaults GREET =
      new OperationDefaults(
          "greeter",
          "greet",
          Optional.of(Duration.ofSeconds(3)),
          Optional.of(Priority.HIGH),
          true,
          true);
  private static final OperationDefaults WAVE = OperationDefaults.of("greeter", "wave");

  @Test
  void blockingThreadsCanBeVirtual() {
    ServicePolicy policy =
        load("greeter { execution = blocking, blocking-threads = virtual }")
            .of("greeter")
            .current();

    assertThat(policy.blockingThreads()).isEqualTo(Integer.MAX_VALUE);
    assertThat(PolicyKeys.BLOCKING_THREADS.render(policy)).isEqualTo("virtual");
  }

  @Test
  void unconfiguredServiceUsesDefaults() {
    ServicePolicy policy = load("").of("greeter").current();

    assertThat(policy)
        .isEqualTo(
            new ServicePolicy(
                "greeter",
                "cbor",
                ExecutionModel.DISPATCHER,
                1,
                4 * 1024 * 1024,
                BalanceSettings.DEFAULTS,
                EjectionSettings.DEFAULTS,
                TrafficPolicy.NONE,
                new AccessPolicy(AccessPolicy.Otherwise.AUTO, false, List.of()),
                new ServicePolicy.Throttle(
                    DefaultLimits.JVM.calls(),
                    DefaultLimits.JVM.calls(),
                    DefaultLimits.JVM.calls(),
                    DefaultLimits.JVM.callBytes(),
                    DefaultLimits.INSTANCE_STREAMS,
                    DefaultLimits.JVM.movingCalls(),
                    100,
                    Duration.ofSeconds(3),
                    false,
                    0,
                    0,
                    0,
                    false,
                    List.of(),
                    List.of(),
                    new CallerWeights(Map.of()),
                    LimitAlgorithm.ADAPTIVE,
                    AutoLimits.where(setting -> true)),
                BudgetSettings.DEFAULTS,
                new ServicePolicy.Restart(Duration.ofMillis(200), Duration.ofSeconds(10)),
                new ServicePolicy.Health(Duration.ofSeconds(5), Duration.ofSeconds(1), 3, 2),
                new OperationPolicy(
                    Duration.ofSeconds(15), Priority.NORMAL, false, 3, RetrySettings.DEFAULTS, 0),
                Map.of(),
                ServicePolicy.DEFAULT_BLOCKING_THREADS));
  }

  @Test
  void limitIsAutoOnlyIfItsSettingIsAuto() {
    DefaultLimits defaults = DefaultLimits.JVM;
    ConfiguredPolicies policies =
        load(
            """
            greeter.throttle {
              caller-in-flight = %1$s, instance-in-flight = %1$s, queue = %1$s
              queue-bytes = %2$s, instance-streams = %3$s, moving-calls = %4$s
            }
            """
                .formatted(
                    defaults.calls(),
                    defaults.callBytes(),
                    DefaultLimits.INSTANCE_STREAMS,
                    defaults.movingCalls()));

    assertThat(policies.of("greeter").current().throttle().auto())
        .isEqualTo(
            new AutoLimits(
                Set.of(
                    AutoLimits.Setting.CODEC,
                    AutoLimits.Setting.EXECUTION,
                    AutoLimits.Setting.LOCALITY,
                    AutoLimits.Setting.ALGORITHM)));
    assertThat(policies.of("other").current().throttle().auto())
        .isEqualTo(AutoLimits.where(setting -> true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void externalServiceKeepsWhetherItsLimitIsAuto(boolean auto) {
    var defaults =
        new ExternalDefaults(Duration.ofSeconds(1), 2, DefaultLimits.JVM.externalCalls(), auto);

    ServicePolicy policy = load("").ofExternal("billing", defaults).current();

    assertThat(policy.throttle().auto().has(AutoLimits.Setting.CALLER_IN_FLIGHT)).isEqualTo(auto);
  }

  @Test
  void operationOverridesServiceAndServiceOverridesDefault() {
    ConfiguredPolicies policies =
        load(
            "default { codec = kryo, deadline = 1 s, max-attempts = 2 }\n"
                + "greeter { deadline = 2 s, operations.greet { deadline = 4 s } }");

    ServicePolicy greeter = policies.of("greeter").current();
    assertThat(greeter.codec()).isEqualTo("kryo");
    assertThat(greeter.operation("greet").deadline()).isEqualTo(Duration.ofSeconds(4));
    assertThat(greeter.operation("greet").maxAttempts()).isEqualTo(2);
    assertThat(greeter.operation("wave").deadline()).isEqualTo(Duration.ofSeconds(2));
    assertThat(policies.of("other").current().defaults().deadline())
        .isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void contractOverridesDefault() {
    ConfiguredPolicies policies = load("default.deadline = 1 s");
    policies.register("greeter", List.of(GREET, WAVE));

    ServicePolicy greeter = policies.of("greeter").current();
    assertThat(greeter.operation("greet"))
        .isEqualTo(
            new OperationPolicy(
                Duration.ofSeconds(3), Priority.HIGH, true, 3, RetrySettings.DEFAULTS, 0));
    assertThat(greeter.operation("wave"))
        .isEqualTo(
            new OperationPolicy(
                Duration.ofSeconds(1), Priority.NORMAL, false, 3, RetrySettings.DEFAULTS, 0));
  }

  @Test
  void serviceAndOperationSettingsOverrideContract() {
    ConfiguredPolicies policies =
        load(
            "greeter { priority = critical, operations { greet { idempotent = off },"
                + " wave { deadline = 9 s } } }");
    policies.register("greeter", List.of(GREET, WAVE));

    ServicePolicy greeter = policies.of("greeter").current();
    assertThat(greeter.operation("greet"))
        .isEqualTo(
            new OperationPolicy(
                Duration.ofSeconds(3), Priority.CRITICAL, false, 3, RetrySettings.DEFAULTS, 0));
    assertThat(greeter.operation("wave").deadline()).isEqualTo(Duration.ofSeconds(9));
  }

  @Test
  void publishedPolicyReflectsContractRegisteredLater() {
    ConfiguredPolicies policies = load("");
    PublishedPolicy early = policies.of("greeter");

    policies.register("greeter", List.of(GREET));

    assertThat(early).isSameAs(policies.of("greeter"));
    assertThat(early.current().operation("greet").idempotent()).isTrue();
  }

  @Test
  void rejectsUnknownOperation() {
    ConfiguredPolicies policies =
        load("greeter {\n operations {\n  gret { deadline = 1 s }\n  zzz { deadline = 1 s }\n } }");

    assertThatThrownBy(() -> policies.register("greeter", List.of(GREET, WAVE)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("actormesh.services.greeter.operations.gret  (application.conf:4)")
        .hasMessageContaining("Did you mean greet?")
        .hasMessageContaining("Available operations: greet, wave");
    assertThat(policies.of("greeter").current().operation("greet").idempotent()).isFalse();
  }

  @Test
  void rejectsServiceNamedDefault() {
    ConfiguredPolicies policies = load("");

    assertThatThrownBy(() -> policies.register("default", List.of()))
        .isInstanceOf(ConfigurationException.class);
  }

  @Test
  void misspelledServiceIsAnErrorIfTheIntendedOneWouldLackItsAccessRules() {
    String typo = "greter.access.rules = [{ deny = [ingress] }]\n";
    Findings findings = new Findings();
    findings.addAll(
        load(typo + "greeter.access.default = auto").unknownServices(Set.of("greeter")));
    assertThat(findings.errors()).isEmpty();

    findings.addAll(load(typo).unknownServices(Set.of("greeter")));
    assertThat(findings.errors()).singleElement().asString().contains("Did you mean greeter?");
  }

  @Test
  void warnsAboutMisspelledServiceButNotAboutRemoteService() {
    ConfiguredPolicies policies =
        load("greter.instances = 2\npricing.instances = 2\nwarehouse.deadline = 2 s");

    assertThat(policies.unknownServices(Set.of("greeter", "pricing")))
        .singleElement()
        .satisfies(
            f ->
                assertThat(f.toString())
                    .contains(
                        "actormesh.services.greter (application.conf:2)",
                        "no contract",
                        "Did you mean greeter?"))
        .satisfies(f -> assertThat(f.severity()).isEqualTo(Finding.Severity.WARNING));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "default.codec = json",
        "default.execution = event_loop",
        "default.blocking-threads = 0",
        "greeter.blocking-threads = 1025",
        "greeter.blocking-threads = 8",
        "default.instances = 0",
        "default.instances = 1025",
        "default.max-payload = 1 B",
        "default.max-payload = 65 MiB",
        "default { max-payload = 32 MiB, throttle.queue-bytes = 16 MiB }",
        "default.balance.algorithm = fair",
        "default.ejection.failures = 0",
        "default.ejection.max-share = 1.5",
        "default.ejection.base-time = 2 minutes",
        "default.throttle.caller-in-flight = 0",
        "default.throttle.instance-in-flight = many",
        "default.throttle.queue = -1",
        "default.throttle.queue-bytes = 1 MiB",
        "default.restart.min-backoff = 11 s",
        "default.restart.max-backoff = 100 ms",
        "default.deadline = 15",
        "default.priority = urgent",
        "default.idempotent = perhaps",
        "default.max-attempts = 0",
        "default.operations { greet { deadline = 1 s } }",
        "greeter = 5",
        "greeter.instnaces = 2",
        "greeter.throttle.qeue = 2",
        "greeter.throttle.queue = automatic",
        "greeter.restart.max-backoff = 100 ms",
        "greeter.operations = [greet]",
        "greeter.operations.greet.codec = kryo",
        "greeter.operations.greet.deadline = 0 s",
        "greeter.operations.greet.deadlin = 1 s",
      })
  void reportsOneFindingPerMistake(String mistake) {
    Findings findings = new Findings();

    assertThat(ConfiguredPolicies.load(config(mistake), findings)).isNotNull();
    assertThat(findings.list())
        .singleElement()
        .satisfies(f -> assertThat(f.origin()).isEqualTo("application.conf:2"));
  }

  @Test
  void reportsAllMistakesTogether() {
    String text = "default.codec = json\ngreeter.instnaces = 2\ngreeter.deadline = soon";

    assertThatThrownBy(() -> load(text))
        .isInstanceOfSatisfying(
            ConfigurationException.class,
            e ->
                assertThat(e.findings())
                    .extracting(Finding::path, Finding::origin)
                    .containsExactlyInAnyOrder(
                        tuple("actormesh.services.default.codec", "application.conf:2"),
                        tuple("actormesh.services.greeter.instnaces", "application.conf:3"),
                        tuple("actormesh.services.greeter.deadline", "application.conf:4")));
  }

  @Test
  void nullRestoresDefault() {
    assertThat(load("greeter.codec = null").of("greeter").current().codec()).isEqualTo("cbor");
  }

  @Test
  void policyCanBeReplacedAtRuntime() {
    ConfiguredPolicies policies = load("");
    PublishedPolicy held = policies.of("greeter");

    policies.publish("greeter", withInstances(held.current(), 7));

    assertThat(held.current().instances()).isEqualTo(7);
    assertThat(policies.of("other").current().instances()).isEqualTo(1);
  }

  @Test
  void registeringSameContractAgainKeepsPublishedPolicy() {
    ConfiguredPolicies policies = load("");
    policies.register("greeter", List.of(GREET));
    policies.publish("greeter", withInstances(policies.of("greeter").current(), 7));

    policies.register("greeter", List.of(GREET));
    assertThat(policies.of("greeter").current().instances()).isEqualTo(7);

    policies.register("greeter", List.of(GREET, WAVE));
    assertThat(policies.of("greeter").current().instances()).isEqualTo(1);
  }

  @Test
  void validatesPublishedPolicy() {
    ConfiguredPolicies policies = load("");
    ServicePolicy current = policies.of("greeter").current();

    assertThatThrownBy(() -> policies.publish("greeter", withInstances(current, 0)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("actormesh.services.greeter.instances")
        .hasMessageContaining("from 1 to 1024");
    assertThatThrownBy(() -> policies.publish("other", current))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(policies.of("greeter").current()).isSameAs(current);
  }

  static ServicePolicy withInstances(ServicePolicy policy, int instances) {
    return new ServicePolicy(
        policy.service(),
        policy.codec(),
        policy.execution(),
        instances,
        policy.maxPayload(),
        policy.balance(),
        policy.ejection(),
        policy.traffic(),
        policy.access(),
        policy.throttle(),
        policy.retryBudget(),
        policy.restart(),
        policy.health(),
        policy.defaults(),
        policy.operations(),
        policy.blockingThreads());
  }

  static ConfiguredPolicies load(String text) {
    return ConfiguredPolicies.load(config(text));
  }

  /**
   * Parses the text as the content of {@code actormesh.services { … }}. Findings report the first
   * line of the text as line 2.
   */
  private static Config config(String text) {
    ConfigParseOptions options =
        ConfigParseOptions.defaults().setOriginDescription("application.conf");
    return ConfigFactory.parseString("actormesh.services {\n" + text + "\n}", options)
        .withFallback(ConfigFactory.parseResources("reference.conf"))
        .resolve();
  }
}
