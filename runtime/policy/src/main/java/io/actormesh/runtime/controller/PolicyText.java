package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.UnitFormat;
import java.io.File;
import java.net.URL;
import java.util.Map;

/** Parses and writes policy settings as HOCON or JSON. */
final class PolicyText {

  private static final ConfigRenderOptions JSON = ConfigRenderOptions.concise().setFormatted(true);

  private PolicyText() {}

  /**
   * Parses the settings of a request and expands dotted keys.
   *
   * @throws IllegalArgumentException if the text is invalid; the message contains the position
   */
  static Config parse(String text) {
    // HOCON does not end a comment at a lone CR, so the rest of the text would be ignored.
    return DottedKeys.expand(parse(text.replaceAll("\r(?!\n)", "\n"), "request"));
  }

  /**
   * Parses the settings of a revision. Findings report the policy name and revision as their
   * origin. A stored policy must always load, so removed values are replaced.
   */
  static Config of(String name, PolicyRevision revision) {
    return of(name, revision, new Findings());
  }

  /** Parses the settings of a revision, and adds a finding for each value that it replaces. */
  static Config of(String name, PolicyRevision revision, Findings replaced) {
    return RemovedValues.replace(
        name,
        parse(revision.text(), "policy " + name + ", revision " + revision.revision()),
        replaced);
  }

  /** Renders settings in the format that the mesh stores. Equal settings produce equal text. */
  static String canonical(Config settings) {
    return settings.isEmpty() ? "" : preserveNumberSpelling(settings.root()).render(JSON);
  }

  /**
   * Converts a number to a string if rendering it as JSON would change its spelling, as with {@code
   * 1.10}. Recurses into objects and lists.
   */
  private static ConfigValue preserveNumberSpelling(ConfigValue value) {
    if (value instanceof ConfigObject object) {
      ConfigObject written = object;
      for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
        written = written.withValue(entry.getKey(), preserveNumberSpelling(entry.getValue()));
      }
      return written;
    }
    if (value instanceof ConfigList list) {
      return ConfigValueFactory.fromIterable(
          list.stream().map(PolicyText::preserveNumberSpelling).toList());
    }
    boolean exact =
        value.valueType() != ConfigValueType.NUMBER
            || UnitFormat.text(value).equals(String.valueOf(value.unwrapped()));
    return exact ? value : ConfigValueFactory.fromAnyRef(UnitFormat.text(value));
  }

  /** Merges {@code patch} into {@code base}. A null value deletes the key. */
  static Config merge(Config patch, Config base) {
    return merge(patch.root(), base.root()).toConfig();
  }

  private static ConfigObject merge(ConfigObject patch, ConfigObject base) {
    ConfigObject merged = base;
    for (Map.Entry<String, ConfigValue> change : patch.entrySet()) {
      ConfigValue value = change.getValue();
      if (value.valueType() == ConfigValueType.NULL) {
        merged = merged.withoutKey(change.getKey());
      } else if (value instanceof ConfigObject inner
          && base.get(change.getKey()) instanceof ConfigObject baseSection) {
        merged = merged.withValue(change.getKey(), merge(inner, baseSection));
      } else {
        merged = merged.withValue(change.getKey(), value);
      }
    }
    return merged;
  }

  private static Config parse(String text, String origin) {
    ConfigParseOptions options =
        ConfigParseOptions.defaults().setOriginDescription(origin).setIncluder(new NoIncludes());
    try {
      Config settings = ConfigFactory.parseString(text, options);
      if (!settings.isResolved()) {
        throw new IllegalArgumentException(
            "Substitutions such as ${X} are not allowed in policies.");
      }
      return settings;
    } catch (ConfigException failure) {
      throw new IllegalArgumentException(failure.getMessage(), failure);
    }
  }

  /**
   * An includer that rejects all includes, so that submitted settings cannot read this node's files
   * or trigger network requests.
   */
  private static final class NoIncludes
      implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String target) {
      throw rejectInclude(target);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File target) {
      throw rejectInclude(target);
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL target) {
      throw rejectInclude(target);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String target) {
      throw rejectInclude(target);
    }

    private static ConfigException rejectInclude(Object target) {
      return new ConfigException.Generic("include " + target + " is not allowed in policies.");
    }
  }
}
