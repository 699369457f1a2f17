package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The table of defaults that {@code actormesh.edition} selects. An edition only replaces the
 * defaults of ordinary settings, so no other class knows which edition a node has.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Edition {

  public static final String LATEST = "2027";

  /** The line that selects the latest edition. It is also the origin of that edition's values. */
  public static final String SETTING = "actormesh.edition = " + LATEST;

  private static final String KEY = "actormesh.edition";
  private static final String REPLACEABLE = "the default without an edition";

  private static final Map<String, String> DEFAULTS =
      new TreeMap<>(
          Map.of(
              "actormesh.context", "explicit",
              "actormesh.discovery.replace-silent-nodes", "off",
              "actormesh.ingress.auth.jwt.max-token", "16 KiB",
              "actormesh.ingress.unknown-input", "convert",
              "actormesh.ingress.unknown-outcome-status", "all",
              "actormesh.node.exempt-stored-data", "off",
              "actormesh.services.default.balance.locality.mode", "auto",
              "actormesh.services.default.instances", "1",
              "actormesh.services.default.throttle.algorithm", "auto",
              "actormesh-testkit.serialize-local-calls", "strict"));

  private Edition() {}

  /** Returns the configuration with the defaults of the edition that it selects, if any. */
  public static Config resolved(Config config) {
    if (!isSelected(config)) {
      return config;
    }
    Config result = config;
    for (String key : replaceableKeys(config).toList()) {
      result = result.withValue(key, ConfigValueFactory.fromAnyRef(DEFAULTS.get(key), SETTING));
    }
    return result;
  }

  /**
   * Returns a default that is not in a {@code reference.conf}, but that an edition can replace. The
   * test kit's settings need it, because they must be absent from other nodes in the same JVM.
   */
  public static Config replaceableDefault(String key, String value) {
    return ConfigValueFactory.fromAnyRef(value, REPLACEABLE).atPath(key);
  }

  /** Returns whether the value with the given origin comes from an edition. */
  public static boolean provided(String origin) {
    return origin.equals(SETTING);
  }

  /** Validates the setting, and describes each default that the latest edition would replace. */
  static List<String> read(StrictConfig root, Config resolved) {
    root.optionalString(
        "edition", TextRule.of(LATEST + ", which is the only edition of this release", LATEST));
    return replaceableKeys(resolved)
        .map(
            key -> key + " from " + resolved.getValue(key).unwrapped() + " to " + DEFAULTS.get(key))
        .toList();
  }

  private static boolean isSelected(Config config) {
    return config.hasPath(KEY) && LATEST.equals(UnitFormat.text(config.getValue(KEY)));
  }

  private static Stream<String> replaceableKeys(Config config) {
    return DEFAULTS.keySet().stream()
        .filter(key -> config.hasPath(key) && isDefault(config.getValue(key)));
  }

  private static boolean isDefault(ConfigValue value) {
    return ValueOrigin.isReference(value) || REPLACEABLE.equals(value.origin().description());
  }
}
