package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.function.BiFunction;

/** Inspects and compares the values of Pekko settings. */
final class PekkoValues {

  private static final List<BiFunction<Config, String, Object>> READERS =
      List.of(
          Config::getAnyRef,
          Config::getString,
          Config::getBoolean,
          Config::getDuration,
          Config::getBytes);

  private PekkoValues() {}

  /** Returns whether the key has a value that does not come from a {@code reference.conf}. */
  static boolean isSet(Config config, String key) {
    return config.hasPath(key) && !ValueOrigin.isReference(config.getValue(key));
  }

  static String origin(Config config, String key) {
    return ValueOrigin.describe(config.getValue(key).origin(), key);
  }

  /** Returns whether two values are equal, such as {@code 1s} and {@code 1000 ms}. */
  static boolean equal(ConfigValue first, ConfigValue second) {
    return READERS.stream().anyMatch(reader -> equal(first, second, reader));
  }

  private static boolean equal(
      ConfigValue first, ConfigValue second, BiFunction<Config, String, Object> reader) {
    try {
      return reader.apply(first.atKey("v"), "v").equals(reader.apply(second.atKey("v"), "v"));
    } catch (ConfigException otherType) {
      return false;
    }
  }
}
