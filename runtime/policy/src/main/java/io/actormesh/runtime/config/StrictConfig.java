package io.actormesh.runtime.config;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads a configuration section and reports unknown keys and invalid values. Reading a key declares
 * it; after all keys have been read, {@link #rejectUnknownKeys} reports the undeclared ones. A
 * failed read adds a finding and returns a placeholder, so that a single pass finds all errors.
 * Keys may be dotted, such as {@code throttle.queue}. Not thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StrictConfig {

  private final ConfigSection section;

  private StrictConfig(ConfigSection section) {
    this.section = section;
  }

  /**
   * Returns a reader for the section at a path such as {@code actormesh}. A missing section is
   * treated as empty.
   */
  public static StrictConfig of(Config config, String path, Findings findings) {
    ConfigValue value = config.hasPath(path) ? config.getValue(path) : null;
    return new StrictConfig(ConfigSection.of(value, path, findings));
  }

  /**
   * Returns a reader for {@code content} that reports findings as if it were located at {@code
   * path}.
   */
  public static StrictConfig at(String path, Config content, Findings findings) {
    return new StrictConfig(ConfigSection.of(content.root(), path, findings));
  }

  /** Returns a reader for a child section. */
  public StrictConfig section(String name) {
    return new StrictConfig(section.child(name));
  }

  /** Marks a child section as handled by another reader, so that its keys are not checked here. */
  public void delegate(String name) {
    section.delegate(name);
  }

  /** Declares a key as known without reading it. */
  public void declare(String key) {
    section.declare(key);
  }

  /**
   * Declares a key that only a library's {@code reference.conf} may set, and reports an error if
   * the user overrides it.
   */
  public void declareReadOnly(String key, String reason) {
    section.declare(key);
    if (isSet(key)) {
      section.reject(key, "this setting cannot be overridden: " + reason, "Remove it");
    }
  }

  /** Returns whether the key has a value that does not come from a {@code reference.conf}. */
  boolean isSet(String key) {
    return has(key) && !section.isReferenceKey(key);
  }

  /** Returns the value of a key without validating it, or empty unless it is a string. */
  Optional<String> text(String key) {
    ConfigValue value = section.value(key);
    return value != null && value.unwrapped() instanceof String text
        ? Optional.of(text)
        : Optional.empty();
  }

  /** Returns whether the value is a blank string, or a list or section without elements. */
  boolean isEmpty(String key) {
    ConfigValue value = section.value(key);
    return text(key).filter(String::isBlank).isPresent()
        || (value instanceof ConfigList list && list.isEmpty())
        || (value instanceof ConfigObject object && object.isEmpty());
  }

  /** Returns whether the key has a non-null value. */
  public boolean has(String key) {
    return section.value(key) != null;
  }

  /**
   * Declares the key and returns whether it is explicitly set to an empty string or {@code null}.
   */
  public boolean isBlank(String key) {
    section.declare(key);
    ConfigValue value = section.raw(key);
    if (value == null) {
      return false;
    }
    boolean empty = value.valueType() == ConfigValueType.STRING && UnitFormat.text(value).isEmpty();
    return empty || value.valueType() == ConfigValueType.NULL;
  }

  /** Returns the names in this section. Intended for sections with user-defined names. */
  public Set<String> names() {
    return section.names();
  }

  /** Returns the full path of a key in this section. */
  public String path(String key) {
    return section.path(key);
  }

  /** Returns the full path of a user-defined name, quoted if HOCON requires it. */
  public String pathOf(String name) {
    return section.pathOf(name);
  }

  /**
   * Returns where the key's value was set, such as {@code application.conf:12}. If the key is
   * absent, returns the origin of this section if it is a list element, and an empty string
   * otherwise.
   */
  public String origin(String key) {
    return section.origin(key);
  }

  /** Returns the origin of a path within a list, such as {@code throttle.limits[1].when}. */
  public String originWithin(String subPath) {
    return section.originWithin(subPath);
  }

  /** Returns where the value of a user-defined name was set. */
  public String originOf(String name) {
    return section.originOf(name);
  }

  /** Reports an error for a key of this section. */
  public void reject(String key, String problem, String fix) {
    section.reject(key, problem, fix);
  }

  /** Reports a warning for a key of this section. */
  void warn(String key, String problem, String fix) {
    section.warn(key, problem, fix);
  }

  /** Reports a conflict between two keys. The error is attributed to the key that the user set. */
  public void rejectEither(String key, String other, String problem, String fix) {
    section.reject(section.isReferenceKey(key) ? other : key, problem, fix);
  }

  /**
   * Returns whether no error has been reported for any of the keys. The value read from an invalid
   * key is only a placeholder.
   */
  public boolean isValid(String... names) {
    return Arrays.stream(names).allMatch(section::isValid);
  }

  /** Reads an integer from {@code min} to {@code max}, inclusive. */
  public int integer(String key, int min, int max) {
    return Math.toIntExact(read(key, value -> ParseResult.integer(value, min, max), (long) min));
  }

  /** Reads a port. The value 0 selects an ephemeral port. */
  int port(String key) {
    return integer(key, 0, 65_535);
  }

  /** Reads a port, or returns {@code substitute} if the value is blank. */
  int portOr(String key, int substitute) {
    return isBlank(key) ? substitute : port(key);
  }

  /** Reads an integer from 1 to {@code max}, or returns {@code auto} for the value {@code auto}. */
  public int integerOrAuto(String key, int max, int auto) {
    return integerOr(key, max, "auto", auto);
  }

  /** Reads an integer from 1 to {@code max}, or returns {@code substitute} for the keyword. */
  public int integerOr(String key, int max, String keyword, int substitute) {
    return readKeyword(key, keyword) ? substitute : integer(key, 1, max);
  }

  /** Reads a size in bytes, or returns {@code auto} for the value {@code auto}. */
  public long bytesOrAuto(String key, long min, long max, long auto) {
    return readAuto(key) ? auto : bytes(key, min, max);
  }

  /** Reads a duration, or returns {@code substitute} if the value is the keyword. */
  public Duration durationOr(
      String key, Duration min, Duration max, String keyword, Duration substitute) {
    return readKeyword(key, keyword)
        ? substitute
        : read(key, value -> ParseResult.duration(value, min, max).orKeyword(keyword), min);
  }

  private boolean readAuto(String key) {
    return readKeyword(key, "auto");
  }

  private boolean readKeyword(String key, String keyword) {
    section.declare(key);
    ConfigValue value = section.value(key);
    boolean matches = value != null && Objects.equals(value.unwrapped(), keyword);
    if (matches) {
      section.recordParsed(key, keyword);
    }
    return matches;
  }

  /** Reads a ratio from 0 to 1. */
  public double ratio(String key) {
    return read(key, ParseResult::ratio, 0.0);
  }

  /** Reads a decimal number from {@code min} to {@code max}, inclusive. */
  public double decimal(String key, double min, double max) {
    return read(key, value -> ParseResult.decimal(value, min, max), min);
  }

  /** Reads a size in bytes, written as a plain number or with a unit, such as {@code 4 MiB}. */
  public long bytes(String key, long min, long max) {
    return read(key, value -> ParseResult.bytes(value, min, max), min);
  }

  /** Reads a duration. The unit is mandatory. */
  public Duration duration(String key, Duration min, Duration max) {
    return read(key, value -> ParseResult.duration(value, min, max), min);
  }

  /** Reads a boolean, such as {@code on} or {@code off}. */
  public boolean flag(String key) {
    return read(key, ParseResult::flag, false);
  }

  /** Reads one of the keys of {@code choices} and returns the associated value. */
  public <T> T choice(String key, Map<String, T> choices) {
    T placeholder = choices.values().iterator().next();
    return read(key, value -> ParseResult.choice(value, choices), placeholder, true);
  }

  /** Reads an enum constant. For example, {@code least-request} selects {@code LEAST_REQUEST}. */
  public <E extends Enum<E>> E choice(String key, Class<E> type) {
    Map<String, E> choices = new TreeMap<>();
    for (E constant : type.getEnumConstants()) {
      choices.put(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'), constant);
    }
    return choice(key, choices);
  }

  /** Reads a string that must satisfy the rule. */
  public String string(String key, TextRule rule) {
    return read(key, value -> ParseResult.string(value, rule), "");
  }

  /**
   * Reads a string that must satisfy the rule. Returns empty for an empty string or {@code null}.
   */
  public Optional<String> optionalString(String key, TextRule rule) {
    if (isBlank(key)) {
      section.recordParsed(key, "");
      return Optional.empty();
    }
    return Optional.of(string(key, rule));
  }

  /**
   * Reads a list of strings that must satisfy the rule. A comma-separated string is also accepted.
   */
  public List<String> stringList(String key, TextRule rule) {
    section.declare(key);
    ConfigValue value = section.value(key);
    if (value == null) {
      section.rejectMissing(key);
      return List.of();
    }
    List<String> values = new ArrayList<>();
    for (ParseResult<String> result : ParseResult.stringList(value, rule)) {
      if (result.isValid()) {
        values.add(result.orElse(""));
      } else {
        reject(key, result.problem(), result.fix());
      }
    }
    section.recordParsed(key, values);
    return List.copyOf(values);
  }

  /** Reads a list of sections, such as an ordered list of rules. */
  public List<StrictConfig> sections(String key) {
    section.declare(key);
    ConfigValue value = section.value(key);
    if (!(value instanceof ConfigList list)) {
      section.reject(
          key,
          "missing or invalid value (expected: a list of sections)",
          "Use the form " + path(key) + " = [{ ... }]");
      return List.of();
    }
    List<StrictConfig> sections = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      sections.add(new StrictConfig(section.element(key, i, list.get(i))));
    }
    return sections;
  }

  /** Reads a section that maps user-defined names to strings, such as labels. */
  public Map<String, String> stringMap(String name, TextRule nameRule, TextRule rule) {
    return readMap(name, nameRule, value -> ParseResult.string(value, rule), "");
  }

  /** Reads a section that maps user-defined names to a string or a list of strings. */
  public Map<String, List<String>> stringListMap(String name, TextRule nameRule, TextRule rule) {
    return readMap(name, nameRule, value -> ParseResult.stringOrList(value, rule), List.of());
  }

  /**
   * Reads a section that maps dotted paths to a string or a list of strings. A path may be one
   * quoted name or nested sections. Invalid values are reported and omitted from the result.
   */
  Map<String, List<String>> stringListsByPath(String name, TextRule rule) {
    ConfigSection child = section.child(name);
    Map<String, List<String>> values = new TreeMap<>();
    for (String entryName : child.names()) {
      ConfigValue value = requireNonNull(child.valueByName(entryName));
      child.declareName(entryName);
      if (value instanceof ConfigObject nested && !nested.isEmpty()) {
        new StrictConfig(child)
            .stringListsByPath(entryName, rule)
            .forEach((path, list) -> values.put(entryName + "." + path, list));
        continue;
      }
      ParseResult<List<String>> result = ParseResult.stringOrList(value, rule);
      if (result.isValid()) {
        values.put(entryName, result.orElse(List.of()));
      } else {
        child.rejectName(entryName, result.problem(), result.fix());
      }
    }
    return values;
  }

  /**
   * Reads a section that maps user-defined names to integers. Invalid values are reported and
   * omitted from the result.
   */
  public Map<String, Integer> integerMap(String name, TextRule nameRule, int min, int max) {
    Map<String, Integer> numbers = new TreeMap<>();
    readMap(name, nameRule, value -> ParseResult.integer(value, min, max), min - 1L)
        .forEach(
            (entryName, number) -> {
              if (number >= min) {
                numbers.put(entryName, Math.toIntExact(number));
              }
            });
    return numbers;
  }

  private <T> Map<String, T> readMap(
      String name, TextRule nameRule, Function<ConfigValue, ParseResult<T>> reader, T placeholder) {
    ConfigSection child = section.child(name);
    Map<String, T> values = new TreeMap<>();
    for (String entryName : child.names()) {
      child.declareName(entryName);
      ParseResult<T> result = reader.apply(requireNonNull(child.valueByName(entryName)));
      if (!nameRule.accepts(entryName)) {
        child.rejectName(entryName, "invalid name (expected: " + nameRule.expected() + ")", "");
      } else if (!result.isValid()) {
        child.rejectName(entryName, result.problem(), result.fix());
      }
      values.put(entryName, result.isValid() ? result.orElse(placeholder) : placeholder);
    }
    return values;
  }

  /** Reports every undeclared key in this section and its descendants. */
  public void rejectUnknownKeys() {
    UnknownKeys.reject(section);
  }

  /** Returns the parsed form of each value that the user has set. Defaults are omitted. */
  Config parsedValues() {
    return section.parsedValues().toConfig();
  }

  private <T> T read(String key, Function<ConfigValue, ParseResult<T>> reader, T placeholder) {
    return read(key, reader, placeholder, false);
  }

  private <T> T read(
      String key, Function<ConfigValue, ParseResult<T>> reader, T placeholder, boolean isChoice) {
    section.declare(key);
    ConfigValue value = section.value(key);
    if (value == null) {
      section.rejectMissing(key);
      return placeholder;
    }
    ParseResult<T> result = reader.apply(value);
    if (!result.isValid()) {
      reject(key, result.problem(), result.fix());
      return placeholder;
    }
    T parsed = result.orElse(placeholder);
    section.recordParsed(key, isChoice ? UnitFormat.text(value) : parsed);
    return parsed;
  }
}
