package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.choice;
import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.share;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.LocalitySettings;
import io.actormesh.router.balance.LocalitySettings.Mode;
import io.actormesh.router.balance.SlowStartSettings;
import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import io.actormesh.runtime.config.UnitFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The {@code balance.*} settings, which configure load balancing. */
final class BalanceKeys {

  private static final TextRule ATTRIBUTE =
      new TextRule(CallAttribute.EXPECTED, text -> CallAttribute.parse(text).isPresent());

  static final PolicyKey<ServicePolicy, String> ALGORITHM =
      choice("balance.algorithm", p -> p.balance().algorithm(), Balancers.names());
  static final PolicyKey<ServicePolicy, Integer> CHOICES =
      number("balance.choices", p -> p.balance().choices(), 2, 10);
  static final PolicyKey<ServicePolicy, Optional<CallAttribute>> KEY =
      new PolicyKey<>(
          "balance.key",
          (section, key) -> section.optionalString(key, ATTRIBUTE).flatMap(CallAttribute::parse),
          p -> p.balance().key(),
          attribute -> attribute.map(CallAttribute::toString).orElse(""));
  static final PolicyKey<ServicePolicy, Integer> HASH_BALANCE_FACTOR =
      number("balance.hash-balance-factor", p -> p.balance().hashBalanceFactor(), 105, 10_000);

  static final PolicyKey<ServicePolicy, Duration> WINDOW =
      new PolicyKey<>(
          "balance.slow-start.window",
          (section, key) -> section.duration(key, Duration.ZERO, Duration.ofHours(1)),
          p -> p.balance().slowStart().window(),
          UnitFormat::format);
  static final PolicyKey<ServicePolicy, Double> AGGRESSION =
      new PolicyKey<>(
          "balance.slow-start.aggression",
          (section, key) -> section.decimal(key, 0.1, 10),
          p -> p.balance().slowStart().aggression(),
          number -> number);
  static final PolicyKey<ServicePolicy, Double> MIN_SHARE =
      share("balance.slow-start.min-share", p -> p.balance().slowStart().minShare());

  static final PolicyKey<ServicePolicy, AutoChoice<Mode>> LOCALITY =
      AutoChoice.key(
          "balance.locality.mode",
          List.of(Mode.EVEN, Mode.NEAREST, Mode.OFF),
          ConstantNames::of,
          p ->
              new AutoChoice<>(
                  p.balance().locality().mode(),
                  p.throttle().auto().has(AutoLimits.Setting.LOCALITY)));
  static final PolicyKey<ServicePolicy, List<String>> ORDER =
      new PolicyKey<>(
          "balance.locality.order",
          (section, key) -> section.stringList(key, TrafficGroups.GROUP),
          p -> p.balance().locality().order(),
          order -> order);
  static final PolicyKey<ServicePolicy, Integer> MIN_ENDPOINTS =
      number("balance.locality.min-endpoints", p -> p.balance().locality().minEndpoints(), 100_000);

  static final PolicyKey<ServicePolicy, Integer> SUBSET_SIZE =
      number("balance.subset-size", p -> p.balance().subsetSize(), 0, 1_000);

  static final List<PolicyKey<ServicePolicy, ?>> ALL =
      List.of(
          ALGORITHM,
          CHOICES,
          KEY,
          HASH_BALANCE_FACTOR,
          SUBSET_SIZE,
          WINDOW,
          AGGRESSION,
          MIN_SHARE,
          LOCALITY,
          ORDER,
          MIN_ENDPOINTS);

  private BalanceKeys() {}

  /** Reports references to undefined groups. */
  static void checkGroups(StrictConfig section, SettingsLayer layer, Groups groups) {
    if (!layer.has(ORDER)) {
      return;
    }
    layer.get(ORDER).stream()
        .filter(name -> !name.startsWith(LocalitySettings.SAME) && groups.find(name).isEmpty())
        .forEach(name -> TrafficGroups.reportUnknown(section, ORDER.path(), name, groups));
  }

  static BalanceSettings of(SettingsLayer layer) {
    return new BalanceSettings(
        layer.get(ALGORITHM),
        layer.get(CHOICES),
        layer.get(KEY),
        layer.get(HASH_BALANCE_FACTOR),
        new SlowStartSettings(layer.get(WINDOW), layer.get(AGGRESSION), layer.get(MIN_SHARE)),
        new LocalitySettings(
            layer.get(LOCALITY).value(), layer.get(ORDER), layer.get(MIN_ENDPOINTS)),
        layer.get(SUBSET_SIZE));
  }
}
