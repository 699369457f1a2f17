package io.actormesh.runtime.node.plan;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.IngressSecurity;
import java.util.List;

/**
 * Finds an authentication setting such as {@code jwt.secret = ${?JWT_SECRET}} whose variable is not
 * set. HOCON drops such a setting, so the resolved configuration looks as if the application wanted
 * no authentication.
 */
final class UnsetCredentials {

  private static final String SECTION = "actormesh.ingress.auth.";
  private static final List<String> KEYS =
      List.of("jwt.secret", "jwt.secret-file", "jwt.jwks", "jwt.issuer", "api-keys.file");
  private static final String PLACEHOLDER = "${?";

  private UnsetCredentials() {}

  /**
   * Reports the first such setting to the readers of the settings.
   *
   * @param unresolved the application's configuration before its substitutions are resolved
   */
  static Config mark(Config loaded, Config unresolved) {
    for (String key : KEYS) {
      String path = SECTION + key;
      String value = withPlaceholders(unresolved, path);
      // A value in the loaded configuration is a default or an override, such as "none".
      if (value.startsWith(PLACEHOLDER)
          && loaded.hasPath(path)
          && "".equals(loaded.getAnyRef(path))) {
        String substitution = value.substring(0, value.indexOf('}') + 1);
        return loaded.withValue(
            IngressSecurity.Auth.UNSET_MARKER,
            ConfigValueFactory.fromAnyRef(path + " = " + substitution));
      }
    }
    return loaded;
  }

  /** Returns the value of a setting, in which each unset variable remains as its substitution. */
  private static String withPlaceholders(Config unresolved, String path) {
    try {
      return unresolved
          .withOnlyPath(path)
          .resolve(ConfigResolveOptions.defaults().appendResolver(new Placeholders()))
          .getString(path);
    } catch (ConfigException absentOrInherited) {
      return "";
    }
  }

  private static final class Placeholders implements ConfigResolver {

    @Override
    public ConfigValue lookup(String path) {
      return ConfigValueFactory.fromAnyRef(PLACEHOLDER + path + "}");
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }
}
