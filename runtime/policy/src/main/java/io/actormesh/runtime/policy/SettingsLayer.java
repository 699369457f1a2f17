package io.actormesh.runtime.policy;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Settings with their origins, to be merged with other layers. Immutable. */
final class SettingsLayer {

  static final SettingsLayer EMPTY = new SettingsLayer(Map.of());

  private final Map<PolicyKey<?, ?>, Sourced> values;

  private SettingsLayer(Map<PolicyKey<?, ?>, Sourced> values) {
    this.values = Map.copyOf(values);
  }

  /** A value with its layer and origin. */
  record Sourced(Object value, Level level, String origin) {}

  /**
   * Reads the keys that are present in a section. The {@code DEFAULT} layer must define every key.
   */
  static SettingsLayer read(
      StrictConfig section, Collection<? extends PolicyKey<?, ?>> keys, Level level) {
    Map<PolicyKey<?, ?>, Sourced> values = new HashMap<>();
    for (PolicyKey<?, ?> key : keys) {
      boolean present = section.has(key.path());
      if (present || level == Level.DEFAULT) {
        Object value = requireNonNull(key.read(section));
        values.put(key, new Sourced(value, level, section.origin(key.path())));
      }
      section.declare(key.path());
    }
    return new SettingsLayer(values);
  }

  /** Creates a layer with the values that a contract declares. */
  static SettingsLayer of(OperationDefaults contract) {
    Map<PolicyKey<?, ?>, Sourced> values = new HashMap<>();
    contract.deadline().ifPresent(value -> put(values, PolicyKeys.DEADLINE, value));
    contract.priority().ifPresent(value -> put(values, PolicyKeys.PRIORITY, value));
    if (contract.idempotent()) {
      put(values, PolicyKeys.IDEMPOTENT, true);
    }
    return new SettingsLayer(values);
  }

  /** Creates a layer at the contract's level with values that have already been validated. */
  static SettingsLayer declared(Map<PolicyKey<?, ?>, Object> declared, String origin) {
    Map<PolicyKey<?, ?>, Sourced> values = new HashMap<>();
    declared.forEach((key, value) -> values.put(key, new Sourced(value, Level.CONTRACT, origin)));
    return new SettingsLayer(values);
  }

  private static <T> void put(
      Map<PolicyKey<?, ?>, Sourced> values, PolicyKey<?, T> key, Object value) {
    values.put(key, new Sourced(value, Level.CONTRACT, "contract"));
  }

  /**
   * Returns this layer merged with a fallback layer, which supplies the values that this layer does
   * not set.
   */
  SettingsLayer withFallback(SettingsLayer fallback) {
    Map<PolicyKey<?, ?>, Sourced> merged = new HashMap<>(fallback.values);
    merged.putAll(values);
    return new SettingsLayer(merged);
  }

  boolean has(PolicyKey<?, ?> key) {
    return values.containsKey(key);
  }

  Sourced sourced(PolicyKey<?, ?> key) {
    return requireNonNull(values.get(key), key.path());
  }

  @SuppressWarnings("unchecked") // The value was stored for this key, so it has the key's type.
  <T> T get(PolicyKey<?, T> key) {
    return (T) sourced(key).value();
  }

  ServicePolicy servicePolicy(String service, Map<String, OperationPolicy> operations) {
    return new ServicePolicy(
        service,
        get(PolicyKeys.CODEC).value(),
        get(PolicyKeys.EXECUTION).value(),
        get(PolicyKeys.INSTANCES),
        Math.toIntExact(get(PolicyKeys.MAX_PAYLOAD)),
        BalanceKeys.of(this),
        EjectionKeys.of(this),
        TrafficKeys.of(this),
        AccessKeys.of(this),
        ThrottleKeys.of(this),
        RetryKeys.budget(this),
        new ServicePolicy.Restart(get(PolicyKeys.MIN_BACKOFF), get(PolicyKeys.MAX_BACKOFF)),
        HealthKeys.of(this),
        operationPolicy(),
        operations,
        get(PolicyKeys.BLOCKING_THREADS));
  }

  OperationPolicy operationPolicy() {
    return new OperationPolicy(
        get(PolicyKeys.DEADLINE),
        get(PolicyKeys.PRIORITY),
        get(PolicyKeys.IDEMPOTENT),
        get(PolicyKeys.MAX_ATTEMPTS),
        RetryKeys.of(this),
        get(HedgeRules.HEDGE_AFTER));
  }
}
