package io.actormesh.gateway;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import org.jspecify.annotations.Nullable;

/** Reads the configuration file of the gateway. */
final class GatewayFile {

  private static final String ROUTES = "actormesh.ingress.proxy";

  private GatewayFile() {}

  /**
   * Returns the settings of the file, which the node validates.
   *
   * @throws ConfigException if the file or an included file is unreadable, or if there is no route
   */
  static Config read(File file) {
    if (!file.exists() || file.isDirectory()) {
      throw new ConfigException.Generic(
          "The configuration file " + file.getAbsolutePath() + " does not exist. Check the path.");
    }
    if (file.getName().matches("(?i).*\\.ya?ml")) {
      throw new ConfigException.Generic(file + ": YAML is not supported. Use HOCON or JSON.");
    }
    // Includes are resolved against the file's directory, which a bare file name does not have.
    Config settings =
        ConfigFactory.parseFile(
            file.getAbsoluteFile(),
            ConfigParseOptions.defaults().setAllowMissing(false).setIncluder(new Required(null)));
    // A node without routes would be ready, but would not open its HTTP port.
    if (ConfigFactory.load(settings).getList(ROUTES).isEmpty()) {
      throw new ConfigException.Generic(
          file + " declares no route. Add one to " + ROUTES + ", or check the key's spelling.");
    }
    return settings;
  }

  /** Requires included files. HOCON ignores a missing one, even if it has the access rules. */
  private record Required(@Nullable ConfigIncluder standard)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return standard == null ? new Required(fallback) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      try {
        return requireNonNull(standard)
            .include(context.setParseOptions(context.parseOptions().setAllowMissing(false)), name);
      } catch (ConfigException.IO e) {
        throw unreadable(name, "the directory of the including file", e);
      }
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      try {
        return ConfigFactory.parseFileAnySyntax(
                file.getAbsoluteFile(), context.parseOptions().setAllowMissing(false))
            .root();
      } catch (ConfigException.IO e) {
        throw unreadable(file.getPath(), "the working directory", e);
      }
    }

    private static ConfigException unreadable(String name, String base, Throwable cause) {
      return new ConfigException.Generic(
          "Cannot read the included file "
              + name
              + ". Check its name and permissions; a relative name starts at "
              + base
              + ".",
          cause);
    }
  }
}
