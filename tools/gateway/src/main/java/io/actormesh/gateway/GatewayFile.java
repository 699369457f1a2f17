package io.actormesh.gateway;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import io.actormesh.runtime.config.ConfigEncoding;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.StraySettings;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration file of the gateway.
 *
 * @param settings the unresolved settings, which the node validates
 * @param file the absolute path of the file
 */
record GatewayFile(Config settings, String file) {

  private static final String ROUTES = "actormesh.ingress.proxy";

  /**
   * Parses a file.
   *
   * @throws ConfigException if the file or an included file is unreadable
   */
  static GatewayFile read(File file) {
    return read(file, source -> {});
  }

  /**
   * Parses a file, and reports its sources even if parsing fails.
   *
   * @param sources receives the file and each candidate for an include, before they are read
   */
  static GatewayFile read(File file, Consumer<File> sources) {
    sources.accept(file);
    if (!file.exists() || file.isDirectory()) {
      throw new ConfigException.Generic(
          "The configuration file " + file.getAbsolutePath() + " does not exist. Check the path.");
    }
    if (file.getName().matches("(?i).*\\.ya?ml")) {
      throw new ConfigException.Generic(file + ": YAML is not supported. Use HOCON or JSON.");
    }

    // Includes are resolved against the file's directory, which a bare file name does not have.
    Config settings =
        ConfigEncoding.parse(
            () ->
                ConfigFactory.parseFile(
                    file.getAbsoluteFile(),
                    ConfigParseOptions.defaults()
                        .setAllowMissing(false)
                        .setIncluder(new Required(null, sources))));
    return new GatewayFile(settings, file.getAbsolutePath());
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
          file + " declares no route. Add one to " + ROUTES + ", or check the key's spelling.");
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

  /** Fails if a later definition discards access rules. */
  void requireAccessRules() {
    List<Finding> discarded =
        discardedLists().stream()
            .filter(each -> each.path().contains("access.rules"))
            .map(each -> Finding.error(each.path(), each.origin(), each.problem(), each.fix()))
            .toList();
    if (!discarded.isEmpty()) {
      throw new ConfigurationException(discarded);
    }
  }

  /** Returns the certificates and keys that the settings name. */
  Stream<File> tlsFiles() {
    return tlsFiles("", ConfigFactory.load(settings).getValue("actormesh"));
  }

  private static Stream<File> tlsFiles(String key, ConfigValue value) {
    if (value instanceof ConfigObject section) {
      return section.entrySet().stream().flatMap(each -> tlsFiles(each.getKey(), each.getValue()));
    }
    if (value instanceof ConfigList list) {
      return list.stream().flatMap(element -> tlsFiles(key, element));
    }
    return key.matches("(certificate|key|ca)-file")
        ? Stream.of(new File(String.valueOf(value.unwrapped())))
        : Stream.empty();
  }

  List<Finding> discardedLists() {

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
  private record Required(@Nullable ConfigIncluder standard, Consumer<File> sources)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return standard == null ? new Required(fallback, sources) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      // The context resolves only files that exist, so it is asked for the directory.
      Optional.ofNullable(context.relativeTo("."))
          .map(directory -> directory.origin().filename())
          .ifPresent(
              directory ->
                  report(new File(name).isAbsolute() ? new File(name) : new File(directory, name)));
      try {
        return requireNonNull(standard)
            .include(context.setParseOptions(context.parseOptions().setAllowMissing(false)), name);
      } catch (ConfigException.IO e) {
        throw unreadable(name, "the directory of the including file", e);
      }
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      report(file);
      try {
        return ConfigFactory.parseFileAnySyntax(
                file.getAbsoluteFile(), context.parseOptions().setAllowMissing(false))
            .root();
      } catch (ConfigException.IO e) {
        throw unreadable(file.getPath(), "the working directory", e);
      }
    }

    private void report(File included) {
      for (String extension : List.of("", ".conf", ".json", ".properties")) {
        sources.accept(new File(included + extension));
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
