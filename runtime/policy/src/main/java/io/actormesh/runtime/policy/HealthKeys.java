package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.time;

import io.actormesh.runtime.config.UnitFormat;
import io.actormesh.runtime.policy.ServicePolicy.Health;
import java.time.Duration;
import java.util.List;

/**
 * The {@code health.*} settings, which configure the interval, timeout and thresholds of health
 * checks.
 */
final class HealthKeys {

  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_INTERVAL = Duration.ofHours(1);
  private static final int MAX_THRESHOLD = 100;

  static final PolicyKey<ServicePolicy, Duration> INTERVAL =
      new PolicyKey<>(
          "health.interval",
          (section, key) -> section.duration(key, MIN_INTERVAL, MAX_INTERVAL),
          p -> p.health().interval(),
          UnitFormat::format);
  static final PolicyKey<ServicePolicy, Duration> TIMEOUT =
      time("health.timeout", p -> p.health().timeout(), Duration.ofMinutes(10));
  static final PolicyKey<ServicePolicy, Integer> UNHEALTHY_THRESHOLD =
      number("health.unhealthy-threshold", p -> p.health().unhealthyThreshold(), MAX_THRESHOLD);
  static final PolicyKey<ServicePolicy, Integer> HEALTHY_THRESHOLD =
      number("health.healthy-threshold", p -> p.health().healthyThreshold(), MAX_THRESHOLD);

  static final List<PolicyKey<ServicePolicy, ?>> ALL =
      List.of(INTERVAL, TIMEOUT, UNHEALTHY_THRESHOLD, HEALTHY_THRESHOLD);

  private HealthKeys() {}

  static Health of(SettingsLayer layer) {
    return new Health(
        layer.get(INTERVAL),
        layer.get(TIMEOUT),
        layer.get(UNHEALTHY_THRESHOLD),
        layer.get(HEALTHY_THRESHOLD));
  }
}
