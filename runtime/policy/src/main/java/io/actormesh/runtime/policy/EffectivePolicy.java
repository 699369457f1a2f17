package io.actormesh.runtime.policy;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The effective policy of a service, with the origin of each value.
 *
 * @param service the service's name
 * @param values the service-level values, by key such as {@code throttle.queue}
 * @param operations the values of each known or configured operation, by operation name and key
 */
public record EffectivePolicy(
    String service, Map<String, Value> values, Map<String, Map<String, Value>> operations) {

  /** The configuration layer that defines a value. */
  public enum Level {
    /** {@code actormesh.services.default}. */
    DEFAULT,
    /** The contract of the operation. */
    CONTRACT,
    /** {@code actormesh.services.<name>}. */
    SERVICE,
    /** {@code actormesh.services.<name>.operations.<operation>}. */
    OPERATION,
    /** A policy that was published at runtime. */
    PUBLISHED
  }

  /**
   * A value with its origin.
   *
   * @param value a string, number or boolean, in the configuration format
   * @param level the layer that defines the value
   * @param origin the location of the definition, such as {@code application.conf:12}, {@code
   *     reference.conf:88}, {@code -Dactormesh.services.greeter.deadline}, {@code contract} or
   *     {@code published}
   */
  public record Value(Object value, Level level, String origin) {

    Map<String, Object> toMap() {
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("value", value);
      map.put("level", ConstantNames.of(level));
      map.put("origin", origin);
      return map;
    }
  }

  /**
   * Returns this policy as nested maps of strings, numbers and booleans in a stable order, for
   * serialization to JSON.
   */
  public Map<String, Object> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("service", service);
    map.put("values", toMaps(values));
    Map<String, Object> byName = new LinkedHashMap<>();
    operations.forEach((name, operationValues) -> byName.put(name, toMaps(operationValues)));
    map.put("operations", byName);
    return map;
  }

  private static Map<String, Object> toMaps(Map<String, Value> values) {
    Map<String, Object> maps = new LinkedHashMap<>();
    values.forEach((key, value) -> maps.put(key, value.toMap()));
    return maps;
  }
}
