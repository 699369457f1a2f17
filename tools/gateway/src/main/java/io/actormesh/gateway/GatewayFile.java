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
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.StraySettings;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration file of the gateway.
 *
 * @param settings the unresolved settings, which the node validates
 * @param files the file and the files that it includes
 */
record GatewayFile(Config settings, Set<String> files) {

  private static final String ROUTES = "actormesh.ingress.proxy";

  /**
   * Parses a file.
   *
   * @throws ConfigException if the file or an included file is unreadable
   */
  static GatewayFile read(File file) {
    if (!file.exists() || file.isDirectory()) {
      throw new ConfigException.Generic(
          "The configuration file " + file.getAbsolutePath() + " does not exist. Check the path.");
    }
    if (file.getName().matches("(?i).*\\.ya?ml")) {
      throw new ConfigException.Generic(file + ": YAML is not supported. Use HOCON or JSON.");
    }
    Set<String> files = new LinkedHashSet<>(List.of(file.getAbsolutePath()));
    // Includes are resolved against the file's directory, which a bare file name does not have.
    Config settings =
        ConfigFactory.parseFile(
            file.getAbsoluteFile(),
            ConfigParseOptions.defaults()
                .setAllowMissing(false)
                .setIncluder(new Required(null, files)));
    return new GatewayFile(settings, files);
  }

  /**
   * Returns the builder of the gateway's node.
   *
   * @throws ConfigException if the file has no route
   */
  MeshNodeBuilder node() {
    // A node without routes would be ready, but would not open its HTTP port.
    if (ConfigFactory.load(settings).getList(ROUTES).isEmpty()) {
      throw new ConfigException.Generic(
          files.iterator().next()
              + " declares no route. Add one to "
              + ROUTES
              + ", or check the key's spelling.");
    }
    return MeshNode.builder().config(settings);
  }

  /**
   * Returns the builder like {@link #node}, but only if every rule of the file takes effect.
   *
   * @throws ConfigurationException if a rule is discarded or is outside of {@code actormesh}
   */
  MeshNodeBuilder strictNode() {
    MeshNodeBuilder node = node();
    List<Finding> ignored = new ArrayList<>(discardedLists());
    ignored.addAll(StraySettings.check(settings, ConfigFactory.load(settings)));
    if (!ignored.isEmpty()) {
      throw new ConfigurationException(
          ignored.stream()
              .map(each -> Finding.error(each.path(), each.origin(), each.problem(), each.fix()))
              .toList());
    }
    return node;
  }

  List<Finding> discardedLists() {
    String file = files.iterator().next();
    try {
      return file.endsWith(".properties")
          ? List.of()
          : DiscardedLists.check(Path.of(file), ConfigFactory.load(settings));
    } catch (IOException e) {
      throw new ConfigException.Generic(
          "Cannot read " + file + " or a file that it includes: " + e, e);
    }
  }

  /** Requires included files. HOCON ignores a missing one, even if it has the access rules. */
  private record Required(@Nullable ConfigIncluder standard, Set<String> files)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return standard == null ? new Required(fallback, files) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      try {
        return recorded(
            requireNonNull(standard)
                .include(
                    context.setParseOptions(context.parseOptions().setAllowMissing(false)), name));
      } catch (ConfigException.IO e) {
        throw unreadable(name, "the directory of the including file", e);
      }
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      try {
        return recorded(
            ConfigFactory.parseFileAnySyntax(
                    file.getAbsoluteFile(), context.parseOptions().setAllowMissing(false))
                .root());
      } catch (ConfigException.IO e) {
        throw unreadable(file.getPath(), "the working directory", e);
      }
    }

    private ConfigObject recorded(ConfigObject included) {
      Optional.ofNullable(included.origin().filename()).ifPresent(files::add);
      return included;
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
