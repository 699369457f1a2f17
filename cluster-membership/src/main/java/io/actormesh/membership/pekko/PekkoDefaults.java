package io.actormesh.membership.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;

/** Reads sections of the configuration as the libraries define them in {@code reference.conf}. */
public final class PekkoDefaults {

  private PekkoDefaults() {}

  /** Returns the section at the given path without any value that the application has set. */
  public static Config section(Config config, String path) {
    if (!isCustomized(config, path)) {
      // Resolving all reference.conf files again would slow down the startup.
      return config.getConfig(path);
    }
    return ConfigFactory.defaultReferenceUnresolved(PekkoDefaults.class.getClassLoader())
        .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
        .getConfig(path);
  }

  /** Returns whether any value of the section comes from a source other than reference.conf. */
  public static boolean isCustomized(Config config, String path) {
    return config.getConfig(path).entrySet().stream()
        .anyMatch(entry -> !"reference.conf".equals(entry.getValue().origin().resource()));
  }
}
