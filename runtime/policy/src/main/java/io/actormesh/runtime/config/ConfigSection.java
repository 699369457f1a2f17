package io.actormesh.runtime.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A section of the configuration that records which keys have been read. */
final class ConfigSection {

  private final ConfigObject object;
  private final String path;
  private final Findings findings;
  private final boolean invalid;

  /**
   * The file and line at which this section is defined, if it is a list element. Empty for other
   * sections, because they can be merged from several files.
   */
  private final String elementOrigin;

  private final Set<String> keys = new TreeSet<>();
  private final Set<String> delegated = new TreeSet<>();
  private final Set<String> rejected = new TreeSet<>();
  private final Map<String, ConfigValue> parsed = new TreeMap<>();
  private final Map<String, ConfigSection> children = new TreeMap<>();

  private ConfigSection(
      ConfigObject object, String path, Findings findings, boolean invalid, String elementOrigin) {
    this.object = object;
    this.path = path;
    this.findings = findings;
    this.invalid = invalid;
    this.elementOrigin = elementOrigin;
  }

  static ConfigSection of(@Nullable ConfigValue value, String path, Findings findings) {
    return of(value, path, findings, "");
  }

  private static ConfigSection of(
      @Nullable ConfigValue value, String path, Findings findings, String elementOrigin) {
    if (value instanceof ConfigObject object) {
      return new ConfigSection(object, path, findings, false, elementOrigin);
    }
    ConfigObject empty = ConfigValueFactory.fromMap(Map.of());
    if (value == null || value.valueType() == ConfigValueType.NULL) {
      return new ConfigSection(empty, path, findings, false, elementOrigin);
    }
    findings.add(
        Finding.error(
            path,
            ValueOrigin.describe(value.origin(), path),
            SecretValues.conceal(
                path,
                value,
                "invalid value " + ParseResult.render(value) + " (expected: a section)"),
            "Use the form " + path + " { ... }"));
    return new ConfigSection(empty, path, findings, true, elementOrigin);
  }

  ConfigSection child(String name) {
    return children.computeIfAbsent(name, this::newChild);
  }

  /** Returns the section for a list element, such as {@code rules[0]}. */
  ConfigSection element(String key, int index, ConfigValue value) {
    String name = key + "[" + index + "]";
    String elementPath = path + "." + name;
    return children.computeIfAbsent(
        name,
        unused ->
            of(value, elementPath, findings, ValueOrigin.describe(value.origin(), elementPath)));
  }

  private ConfigSection newChild(String name) {
    // If this section is not an object, that error has already been reported, so its children
    // report no further errors.
    return invalid
        ? new ConfigSection(object, pathOf(name), findings, true, "")
        : of(object.get(name), pathOf(name), findings);
  }

  /** Returns the section that contains the last segment of a dotted key. */
  ConfigSection enclosingSection(String key) {
    int dot = key.indexOf('.');
    return dot < 0 ? this : child(key.substring(0, dot)).enclosingSection(key.substring(dot + 1));
  }

  /** Returns the last segment of a dotted key. */
  static String leaf(String key) {
    return key.substring(key.lastIndexOf('.') + 1);
  }

  void declare(String key) {
    enclosingSection(key).keys.add(leaf(key));
  }

  /**
   * Records the parsed value of a key, unless the key is absent or comes from a {@code
   * reference.conf}.
   */
  void recordParsed(String key, Object value) {
    ConfigValue configured = raw(key);
    if (configured != null && !ValueOrigin.isReference(configured)) {
      Object plain = value instanceof Duration time ? UnitFormat.format(time) : value;
      enclosingSection(key)
          .parsed
          .put(leaf(key), ConfigValueFactory.fromAnyRef(plain).withOrigin(configured.origin()));
    }
  }

  /**
   * Returns the values that {@link #recordParsed} has recorded in this section and its children.
   */
  ConfigObject parsedValues() {
    ConfigObject values = ConfigValueFactory.fromMap(Map.of()).withOrigin(object.origin());
    for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
      ConfigValue value = parsedValue(entry.getKey(), entry.getValue());
      if (value != null) {
        values = values.withValue(entry.getKey(), value);
      }
    }
    return values;
  }

  private @Nullable ConfigValue parsedValue(String name, ConfigValue configured) {
    ConfigSection child = children.get(name);
    if (child != null) {
      ConfigObject values = child.parsedValues();
      return values.isEmpty() ? null : values;
    }
    if (configured instanceof ConfigList list && children.containsKey(name + "[0]")) {
      List<ConfigValue> elements = new ArrayList<>();
      for (int i = 0; i < list.size(); i++) {
        elements.add(element(name, i, list.get(i)).parsedValues().withFallback(list.get(i)));
      }
      return ConfigValueFactory.fromIterable(elements).withOrigin(configured.origin());
    }
    return parsed.get(name);
  }

  void declareName(String name) {
    keys.add(name);
  }

  void delegate(String name) {
    delegated.add(name);
  }

  /** Returns the value of a key, including a HOCON {@code null}, or null if the key is absent. */
  @Nullable ConfigValue raw(String key) {
    return enclosingSection(key).valueByName(leaf(key));
  }

  /** Returns the value of a key, or null if the key is absent or set to {@code null}. */
  @Nullable ConfigValue value(String key) {
    ConfigValue value = raw(key);
    return value == null || value.valueType() == ConfigValueType.NULL ? null : value;
  }

  /** Returns the value of a direct child. Dots in the name are not treated as path separators. */
  @Nullable ConfigValue valueByName(String name) {
    return object.get(name);
  }

  String path(String key) {
    return path + "." + key;
  }

  String pathOf(String name) {
    return path + "." + quoted(name);
  }

  String origin(String key) {
    ConfigValue value = raw(key);
    return value == null
        ? enclosingSection(key).elementOrigin
        : ValueOrigin.describe(value.origin(), path(key));
  }

  /**
   * Returns the origin of a path within a list, such as {@code rules[1].when}. If the path does not
   * exist, returns the origin of its closest existing ancestor.
   */
  String originWithin(String subPath) {
    ConfigValue current = object;
    for (String segment : subPath.split("[.\\[]", -1)) {
      ConfigValue next = resolveSegment(current, segment);
      if (next == null) {
        break;
      }
      current = next;
    }
    return ValueOrigin.describe(current.origin(), path(subPath));
  }

  private static @Nullable ConfigValue resolveSegment(ConfigValue value, String segment) {
    if (value instanceof ConfigList list && segment.endsWith("]")) {
      return list.get(Integer.parseInt(segment.substring(0, segment.length() - 1)));
    }
    return value instanceof ConfigObject object ? object.get(segment) : null;
  }

  String originOf(String name) {
    ConfigValue value = valueByName(name);
    return value == null ? "" : ValueOrigin.describeFirst(value, pathOf(name));
  }

  /**
   * Returns whether the named child, including all nested values, comes from a library's {@code
   * reference.conf}. Such a name cannot be a user's typo.
   */
  boolean isReference(String name) {
    ConfigValue value = valueByName(name);
    return value != null && ValueOrigin.isReference(value);
  }

  boolean isReferenceKey(String key) {
    return enclosingSection(key).isReference(leaf(key));
  }

  void reject(String key, String problem, String fix) {
    enclosingSection(key).rejected.add(leaf(key));
    findings.add(
        Finding.error(
            path(key), origin(key), SecretValues.conceal(path(key), raw(key), problem), fix));
  }

  void warn(String key, String problem, String fix) {
    findings.add(Finding.warning(path(key), origin(key), problem, fix));
  }

  void rejectName(String name, String problem, String fix) {
    rejected.add(name);
    String concealed = SecretValues.conceal(pathOf(name), valueByName(name), problem);
    findings.add(Finding.error(pathOf(name), originOf(name), concealed, fix));
  }

  void rejectMissing(String key) {
    if (!enclosingSection(key).invalid) {
      String fix =
          enclosingSection(key).elementOrigin.isEmpty()
              ? "Set it. Its default is unavailable, because the reference.conf that defines it was"
                  + " not found"
              : "Set it";
      reject(key, "missing required setting", fix);
    }
  }

  boolean isValid(String key) {
    ConfigSection section = enclosingSection(key);
    return !section.invalid && !section.rejected.contains(leaf(key));
  }

  Set<String> names() {
    return new TreeSet<>(object.keySet());
  }

  /** Returns the declared names: keys, child sections, and sections that other readers handle. */
  Set<String> declared() {
    Set<String> declared = new TreeSet<>(keys);
    declared.addAll(children.keySet());
    declared.addAll(delegated);
    return declared;
  }

  Map<String, ConfigSection> children() {
    return children;
  }

  /**
   * Quotes a user-defined name if it contains dots or other special characters, so that the
   * reported path can be pasted into a configuration file.
   */
  static String quoted(String name) {
    return name.matches("[A-Za-z0-9_-]+") ? name : '"' + name + '"';
  }
}
