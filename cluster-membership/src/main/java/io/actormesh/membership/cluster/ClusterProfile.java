package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.Locale;

/**
 * The presets of {@code actormesh.cluster.profile}, which determine how quickly an unresponsive
 * node is removed.
 */
public enum ClusterProfile {
  /** The default profile. A node survives a pause of 10 seconds. */
  STANDARD("5s", "7s"),

  /**
   * The profile that removes a crashed node sooner. A node that pauses for about 8 seconds is also
   * removed.
   */
  FAST("3s", "4s");

  /** The setting value that is replaced with the profile's default. */
  private static final String AUTO = "auto";

  private static final String ORIGIN = "actormesh.cluster.profile = ";

  private final String acceptablePause;
  private final String stableAfter;

  ClusterProfile(String acceptablePause, String stableAfter) {
    this.acceptablePause = acceptablePause;
    this.stableAfter = stableAfter;
  }

  /**
   * Returns the configuration with each {@code auto} value replaced by the default of the selected
   * profile.
   *
   * @param root the configuration that contains {@code actormesh.cluster}
   */
  public static Config resolved(Config root) {
    String path = "actormesh.cluster";
    if (!root.hasPath(path + ".profile")) {
      return root;
    }
    // An unknown name is reported by the validation.
    ClusterProfile profile =
        "fast".equals(root.getValue(path + ".profile").unwrapped()) ? FAST : STANDARD;
    Config withPause =
        profile.replaceAuto(
            root, path + ".failure-detector.acceptable-pause", profile.acceptablePause);
    Config withInterval =
        profile.replaceAuto(
            withPause,
            path + ".failure-detector.heartbeat-interval",
            profile == STANDARD && !isShortPause(withPause, path) ? "1s" : "500ms");
    return profile.replaceAuto(
        withInterval, path + ".split-brain.stable-after", profile.stableAfter);
  }

  /** Returns whether the acceptable pause is shorter than the standard one, or is invalid. */
  private static boolean isShortPause(Config root, String path) {
    try {
      return root.getDuration(path + ".failure-detector.acceptable-pause").toSeconds() < 5;
    } catch (ConfigException reportedByValidation) {
      return true;
    }
  }

  /** Returns whether the value with the given origin has replaced {@code auto}. */
  public static boolean provided(String origin) {
    return origin.startsWith(ORIGIN);
  }

  private Config replaceAuto(Config config, String key, String value) {
    boolean isAuto = config.hasPath(key) && AUTO.equals(config.getValue(key).unwrapped());
    return isAuto
        ? config.withValue(key, ConfigValueFactory.fromAnyRef(value, ORIGIN + this))
        : config;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
