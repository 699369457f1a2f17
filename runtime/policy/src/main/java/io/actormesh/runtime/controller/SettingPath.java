package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path of a setting within a policy.
 *
 * @param segments the keys and list indexes, with an index written as {@code [0]}
 */
record SettingPath(List<String> segments) {

  private static final Pattern SEGMENT = Pattern.compile("\"([^\"]*)\"|(\\[\\d+])|([^.\\[\"]+)");

  SettingPath {
    segments = List.copyOf(segments);
  }

  /**
   * Converts the path of a finding to a path relative to the policy.
   *
   * @param path the absolute path, such as {@code actormesh.services.greeter.access.rules[0].allow}
   * @return the relative path, which has no segments if {@code path} is outside the policy
   */
  static SettingPath of(String policy, String path) {
    List<String> segments = new ArrayList<>();
    Matcher matcher = SEGMENT.matcher(path);
    while (matcher.find()) {
      segments.add(matcher.group(1) == null ? matcher.group() : matcher.group(1));
    }
    List<String> section = List.of("actormesh", "services", policy);
    return segments.size() > section.size() && segments.subList(0, section.size()).equals(section)
        ? new SettingPath(segments.subList(section.size(), segments.size()))
        : new SettingPath(List.of());
  }

  /** Returns whether the settings have a value at this path. */
  boolean isIn(Config settings) {
    return !without(settings, List.of(this)).equals(settings);
  }

  /**
   * Returns the settings without the given paths. If a path points into a list element, the whole
   * element is removed.
   */
  static Config without(Config settings, Collection<SettingPath> paths) {
    return pruneObject(settings.root(), paths.stream().map(SettingPath::segments).toList())
        .toConfig();
  }

  private static ConfigObject pruneObject(ConfigObject object, List<List<String>> paths) {
    ConfigObject remaining = object;
    for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
      String name = entry.getKey();
      List<List<String>> subPaths = subPaths(name, paths);
      if (subPaths.stream().anyMatch(List::isEmpty)) {
        remaining = remaining.withoutKey(name);
      } else if (!subPaths.isEmpty()) {
        remaining = remaining.withValue(name, pruneValue(entry.getValue(), subPaths));
      }
    }
    return remaining;
  }

  private static ConfigValue pruneValue(ConfigValue value, List<List<String>> paths) {
    if (value instanceof ConfigObject object) {
      return pruneObject(object, paths);
    }
    if (!(value instanceof ConfigList list)) {
      return value;
    }
    List<ConfigValue> remaining = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      if (subPaths("[" + i + "]", paths).isEmpty()) {
        remaining.add(list.get(i));
      }
    }
    return ConfigValueFactory.fromIterable(remaining).withOrigin(list.origin());
  }

  /** Returns the remainder of each path that starts with the given segment. */
  private static List<List<String>> subPaths(String segment, List<List<String>> paths) {
    return paths.stream()
        .filter(path -> !path.isEmpty() && path.get(0).equals(segment))
        .map(path -> path.subList(1, path.size()))
        .toList();
  }

  /** Returns the path as it is written in a policy, such as {@code access.rules[0].allow}. */
  @Override
  public String toString() {
    return String.join(".", segments).replace(".[", "[");
  }
}
