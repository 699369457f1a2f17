package io.actormesh.runtime.codec;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Locale;
import java.util.stream.Stream;

/** The values of the setting with which a test serializes the calls within a node. */
public enum LocalSerialization {
  /** Values are not serialized. This is the default outside of the test kit. */
  OFF,
  /** A value that serialization rejects or truncates is logged, and then passed unserialized. */
  WARN,
  /** A value arrives or fails as it does between nodes. */
  STRICT;

  public static final String SETTING = "actormesh-testkit.serialize-local-calls";

  /**
   * The default of test nodes. It is not in a {@code reference.conf}, which other nodes read too.
   */
  public static final Config TEST_DEFAULT = ConfigFactory.parseString(SETTING + " = strict");

  /** Reads the setting from the configuration of an actor system. */
  public static LocalSerialization of(Config config) {
    String value = config.hasPath(SETTING) ? config.getString(SETTING) : "off";
    return Stream.of(values())
        .filter(mode -> mode.name().toLowerCase(Locale.ROOT).equals(value))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    SETTING + ": " + value + " (expected: warn, strict or off)"));
  }
}
