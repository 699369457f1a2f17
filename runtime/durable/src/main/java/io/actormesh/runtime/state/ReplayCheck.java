package io.actormesh.runtime.state;

import com.typesafe.config.Config;
import java.util.Locale;

/** The values of the setting that compares the states of entities with a replay of their events. */
public enum ReplayCheck {
  OFF,
  /** Snapshots are compared with their events after a change of code, and in a sample. */
  SAMPLE,
  /** Each command is also checked in memory. This is the default of the test kit. */
  ALWAYS;

  public static final String SETTING = "actormesh.state.replay-check";

  /** Reads the setting from the configuration of an actor system. */
  public static ReplayCheck of(Config config) {
    return switch (config.hasPath(SETTING)
        ? config.getString(SETTING).toLowerCase(Locale.ROOT)
        : "sample") {
      case "off", "false" -> OFF;
      case "always" -> ALWAYS;
      default -> SAMPLE;
    };
  }
}
