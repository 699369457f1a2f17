package io.actormesh.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the validation of {@code hedge-after} on a node that only calls the service. */
class HedgeRulesTest {

  public sealed interface Command {}

  public record Find(ActorRef<String> replyTo) implements Command {}

  public record Order(ActorRef<String> replyTo) implements Command {}

  public record Touch(String key) implements Command {}

  public record Watch(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("shop", Command.class)
          .operation(Find.class, find -> find.idempotent().deadline(Duration.ofSeconds(2)))
          .operation(Touch.class, OperationBuilder::idempotent)
          .operation(Watch.class, OperationBuilder::idempotent)
          .build();

  private final ConfiguredPolicies policies =
      ConfiguredPolicies.load(ConfigFactory.parseResources("reference.conf").resolve());

  @BeforeEach
  void register() {
    policies.registerClient(CONTRACT);
    policies.keepLocal(Set.of("carts")::contains, Map.of(), new Findings());
  }

  @Test
  void clientAppliesTheDefaultsOfItsContract() {
    OperationPolicy find = policies.of("shop").current().operation("find");

    assertThat(find.idempotent()).isTrue();
    assertThat(find.deadline()).hasSeconds(2);
    assertThat(policies.serves("shop")).isFalse();
  }

  @Test
  void operationIsIdempotentOnlyIfAllClientContractsAgree() {
    policies.registerClient(ServiceContract.of("shop", Command.class));
    policies.registerClient(CONTRACT);

    assertThat(policies.of("shop").current().operation("find").idempotent()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "shop, hedge-after = p99.9, 99.9",
    "shop, operations.find.hedge-after = p95, 95",
    "shop, operations.find.hedge-after = false, 0",
    "default, hedge-after = p97, 97"
  })
  void validSettingTakesEffect(String service, String settings, double percentile) {
    Findings findings = overlay(service, settings);

    assertThat(findings.errors()).isEmpty();
    assertThat(findings.warnings()).isEmpty();
    assertThat(policies.of("shop").current().operation("find").hedgePercentile())
        .isEqualTo(percentile);
  }

  @ParameterizedTest
  @CsvSource({
    "shop, hedge-after = 20 ms, p95",
    "shop, hedge-after = on, p95",
    "shop, operations.order.hedge-after = p95, not idempotent",
    "shop, operations.touch.hedge-after = p95, one-way",
    "shop, operations.watch.hedge-after = p95, streaming",
    "carts, hedge-after = p95, keyed",
    "carts, operations.get.hedge-after = p95, keyed"
  })
  void settingThatCannotTakeEffectIsRejected(String service, String settings, String problem) {
    assertThat(overlay(service, settings).errors())
        .singleElement()
        .asString()
        .contains("hedge-after", problem);
  }

  @ParameterizedTest
  @CsvSource({
    "'hedge-after = p95, idempotent = off', no operation is hedged",
    "'operations.find.hedge-after = p95, max-attempts = 1', max-attempts is 1"
  })
  void settingThatOtherSettingsDisableCausesAWarning(String settings, String problem) {
    Findings findings = overlay("shop", settings);

    assertThat(findings.errors()).isEmpty();
    assertThat(findings.warnings()).singleElement().asString().contains("hedge-after", problem);
  }

  @Test
  void publishedPolicyIsValidated() {
    assertThat(overlay("default", "hedge-after = p95").errors()).isEmpty();
    ServicePolicy hedged = policies.of("carts").current();
    assertThat(overlay("default", "").errors()).isEmpty();

    assertThatThrownBy(() -> policies.publish("carts", hedged))
        .hasMessageContainingAll("hedge-after", "keyed");
  }

  @Test
  void externalServiceDoesNotInheritTheDefault() {
    assertThat(overlay("default", "hedge-after = p95").errors()).isEmpty();
    PublishedPolicy external =
        policies.ofExternal("billing", new ExternalDefaults(Duration.ofSeconds(1), 2, 10, false));

    assertThat(external.current().defaults().hedgePercentile()).isZero();
  }

  private Findings overlay(String service, String settings) {
    Findings findings = new Findings();
    policies.overlay(Map.of(service, ConfigFactory.parseString(settings)), findings);
    return findings;
  }
}
