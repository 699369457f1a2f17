package io.actormesh.runtime.policy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.StrictConfig;
import java.time.Duration;
import java.util.Map;

/**
 * The policy values that {@code actormesh.external.<service>} defines. They override {@code
 * services.default} and are overridden by {@code services.<service>}.
 */
public record ExternalDefaults(
    Duration deadline, int maxAttempts, int maxInFlight, boolean autoMaxInFlight) {

  /**
   * The keys that an external service does not inherit from {@code services.default}. Rules there
   * are written for the mesh's own services, and would throttle, redirect or repeat calls to a
   * service that knows nothing about them.
   */
  private static final String NOT_INHERITED =
      """
      idempotent = false
      retry.failures = off
      hedge-after = off
      routes = [], faults = [], mirror = []
      throttle { quota = [], limits = [], rate = 0, burst = 0, byte-rate = 0 }
      """;

  SettingsLayer layer(String service) {
    String origin = "actormesh.external." + service;
    Map<PolicyKey<?, ?>, Object> values =
        Map.of(
            PolicyKeys.DEADLINE, deadline,
            PolicyKeys.MAX_ATTEMPTS, maxAttempts,
            ThrottleKeys.CALLER_IN_FLIGHT, new LimitValue(maxInFlight, autoMaxInFlight),
            // Every admitted call must be able to wait for the first lookup.
            ThrottleKeys.CALLER_PENDING, maxInFlight);
    Config fixed =
        ConfigFactory.parseString(
            NOT_INHERITED,
            ConfigParseOptions.defaults().setOriginDescription("defaults of external services"));
    StrictConfig section = StrictConfig.at(origin, fixed, new Findings());
    return SettingsLayer.declared(values, origin)
        .withFallback(
            SettingsLayer.read(section, ServiceLayers.KEYS, EffectivePolicy.Level.CONTRACT));
  }
}
