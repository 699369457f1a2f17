package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.share;
import static io.actormesh.runtime.policy.PolicyKeyTypes.time;

import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.runtime.config.StrictConfig;
import java.time.Duration;
import java.util.List;

/** The {@code ejection.*} settings, which configure outlier ejection. */
final class EjectionKeys {

  static final PolicyKey<ServicePolicy, Boolean> ENABLED =
      new PolicyKey<>(
          "ejection.enabled", StrictConfig::flag, p -> p.ejection().enabled(), on -> on);
  static final PolicyKey<ServicePolicy, Integer> FAILURES =
      number("ejection.failures", p -> p.ejection().failures(), 1000);
  static final PolicyKey<ServicePolicy, Double> SUCCESS_SHARE =
      share("ejection.success-share", p -> p.ejection().successShare());
  static final PolicyKey<ServicePolicy, Integer> SLOWNESS =
      number("ejection.slowness", p -> p.ejection().slowness(), 2, 1000);
  static final PolicyKey<ServicePolicy, Duration> SLOW_FROM =
      time("ejection.slow-from", p -> p.ejection().slowFrom(), Duration.ofHours(1));
  static final PolicyKey<ServicePolicy, Double> MAX_SHARE =
      share("ejection.max-share", p -> p.ejection().maxShare());
  static final PolicyKey<ServicePolicy, Duration> BASE_TIME =
      time("ejection.base-time", p -> p.ejection().baseTime(), Duration.ofHours(1));
  static final PolicyKey<ServicePolicy, Duration> MAX_TIME =
      time("ejection.max-time", p -> p.ejection().maxTime(), Duration.ofHours(1));

  static final List<PolicyKey<ServicePolicy, ?>> ALL =
      List.of(
          ENABLED, FAILURES, SUCCESS_SHARE, SLOWNESS, SLOW_FROM, MAX_SHARE, BASE_TIME, MAX_TIME);

  private EjectionKeys() {}

  static EjectionSettings of(SettingsLayer layer) {
    return new EjectionSettings(
        layer.get(ENABLED),
        layer.get(FAILURES),
        layer.get(SUCCESS_SHARE),
        layer.get(SLOWNESS),
        layer.get(SLOW_FROM),
        layer.get(MAX_SHARE),
        layer.get(BASE_TIME),
        layer.get(MAX_TIME));
  }
}
