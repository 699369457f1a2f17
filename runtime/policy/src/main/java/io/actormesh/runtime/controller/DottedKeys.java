package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Expands keys such as {@code "throttle.queue"} into nested sections. HOCON does this only for
 * unquoted keys, but JSON quotes every key, and YAML input is converted to JSON.
 */
final class DottedKeys {

  /** The sections with user-defined keys, in which a dot is part of the key. */
  private static final Set<String> USER_KEYED_SECTIONS = Set.of("operations", "when", "split");

  private DottedKeys() {}

  /**
   * Returns the settings with every dotted key expanded into nested sections.
   *
   * @throws IllegalArgumentException if a setting is defined twice
   */
  static Config expand(Config settings) {
    return expand(settings.root(), false).toConfig();
  }

  private static ConfigObject expand(ConfigObject object, boolean literalKeys) {
    Config plain = ConfigFactory.empty(object.origin().description());
    Config dotted = plain;
    for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
      String name = entry.getKey();
      ConfigValue value = expand(entry.getValue(), USER_KEYED_SECTIONS.contains(name));
      List<String> segments = literalKeys ? List.of(name) : splitKey(name);
      if (segments.size() == 1) {
        plain = plain.root().withValue(name, value).toConfig();
      } else {
        dotted = value.atPath(ConfigUtil.joinPath(segments)).withFallback(dotted);
      }
    }
    for (Map.Entry<String, ConfigValue> leaf : dotted.entrySet()) {
      if (plain.hasPathOrNull(leaf.getKey())) {
        throw new IllegalArgumentException(
            leaf.getKey() + " is set twice. Remove one of the definitions.");
      }
    }
    return dotted.withFallback(plain).root();
  }

  private static ConfigValue expand(ConfigValue value, boolean literalKeys) {
    if (value instanceof ConfigObject object) {
      return expand(object, literalKeys);
    }
    return value instanceof ConfigList list
        ? ConfigValueFactory.fromIterable(
            list.stream().map(element -> expand(element, false)).toList())
        : value;
  }

  private static List<String> splitKey(String name) {
    try {
      return name.contains(".") ? ConfigUtil.splitPath(name) : List.of(name);
    } catch (ConfigException invalidPath) {
      return List.of(name);
    }
  }
}
