package io.actormesh.runtime.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of parsing a configuration value: either the value or a problem.
 *
 * @param valueOrNull the parsed value, or null if there is a problem
 * @param problem a description of the problem; empty if the value is valid
 * @param fix how to fix the problem; empty if there is no suggestion
 */
record ParseResult<T>(@Nullable T valueOrNull, String problem, String fix) {

  private static final int MAX_RENDERED_LENGTH = 60;
  private static final Pattern TRAILING_COMMAS = Pattern.compile("(?<=[^,\\s])[,\\s]+$");

  static ParseResult<Long> integer(ConfigValue value, long min, long max) {
    return checkRange(
        value, UnitFormat.integer(value), "an integer", "", min, max, String::valueOf);
  }

  static ParseResult<Double> ratio(ConfigValue value) {
    return checkRange(value, UnitFormat.decimal(value), "a number", "", 0.0, 1.0, String::valueOf);
  }

  static ParseResult<Double> decimal(ConfigValue value, double min, double max) {
    return checkRange(value, UnitFormat.decimal(value), "a number", "", min, max, String::valueOf);
  }

  static ParseResult<Long> bytes(ConfigValue value, long min, long max) {
    String expected = "a size such as 64 KiB";
    String suggestion =
        didYouMean(UnitSuggestion.bytes(UnitFormat.text(value)).map(UnitFormat::formatBytes));
    return checkRange(
        value, UnitFormat.bytes(value), expected, suggestion, min, max, UnitFormat::formatBytes);
  }

  static ParseResult<Duration> duration(ConfigValue value, Duration min, Duration max) {
    String expected = "a duration with a unit, such as 200 ms or 15 s";
    String suggestion =
        didYouMean(UnitSuggestion.duration(UnitFormat.text(value)).map(UnitFormat::format));
    return checkRange(
        value, UnitFormat.duration(value), expected, suggestion, min, max, UnitFormat::format);
  }

  static ParseResult<Boolean> flag(ConfigValue value) {
    return UnitFormat.flag(value)
        .map(ParseResult::of)
        .orElseGet(() -> invalid(value, "on or off", ""));
  }

  static <T> ParseResult<T> choice(ConfigValue value, Map<String, T> choices) {
    T chosen = choices.get(UnitFormat.text(value));
    if (chosen == null) {
      // A choice between auto, on and off also accepts the other boolean spellings, such as true.
      chosen = UnitFormat.flag(value).map(on -> choices.get(on ? "on" : "off")).orElse(null);
    }
    if (chosen != null) {
      return of(chosen);
    }
    String suggestion =
        NearestKey.of(UnitFormat.text(value), choices.keySet())
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse("");
    return invalid(
        value, "one of " + String.join(", ", new TreeSet<>(choices.keySet())), suggestion);
  }

  static ParseResult<String> string(@Nullable ConfigValue value, TextRule rule) {
    if (value == null || value instanceof ConfigList || !isScalar(value)) {
      return invalid(value, rule);
    }
    String text = UnitFormat.text(value);
    return rule.accepts(text) ? of(text) : invalid(value, rule);
  }

  /**
   * Parses the elements of a list or of a comma-separated string, because system properties cannot
   * hold lists. Trailing commas, which scripts often produce, are ignored.
   */
  static List<ParseResult<String>> stringList(ConfigValue value, TextRule rule) {
    if (value instanceof ConfigList list) {
      return list.stream().map(element -> string(element, rule)).toList();
    }
    if (!isScalar(value)) {
      return List.of(invalid(value, "a list", "Use the form [a, b]"));
    }
    return Stream.of(TRAILING_COMMAS.matcher(UnitFormat.text(value)).replaceAll("").split(",", -1))
        .map(part -> ConfigValueFactory.fromAnyRef(part.strip()))
        .map(part -> string(part, rule))
        .toList();
  }

  /** Parses a list of strings, or a single string that is not split at commas. */
  static ParseResult<List<String>> stringOrList(ConfigValue value, TextRule rule) {
    List<String> texts = new ArrayList<>();
    for (ConfigValue element : value instanceof ConfigList list ? list : List.of(value)) {
      ParseResult<String> result = string(element, rule);
      if (!result.isValid()) {
        return new ParseResult<>(null, result.problem(), result.fix());
      }
      texts.add(result.orElse(""));
    }
    return of(List.copyOf(texts));
  }

  boolean isValid() {
    return problem.isEmpty();
  }

  T orElse(T placeholder) {
    return valueOrNull == null ? placeholder : valueOrNull;
  }

  /** Renders a value for an error message, truncated to 60 characters. */
  static String render(ConfigValue value) {
    // HOCON would render the number 1.10 as 1.1, which is another version.
    String written =
        value.valueType() == ConfigValueType.NUMBER
            ? UnitFormat.text(value)
            : value.render(ConfigRenderOptions.concise());
    // A section, a pasted key and a mistyped URL can all contain a secret.
    if (written.contains("{\"") || written.contains("-----BEGIN")) {
      return SecretValues.HIDDEN;
    }
    String text = SecretValues.redactUrl(written);
    return text.length() <= MAX_RENDERED_LENGTH
        ? text
        : text.substring(0, MAX_RENDERED_LENGTH) + "...";
  }

  /** Returns this result with a fix that also names the setting's keyword. */
  ParseResult<T> orKeyword(String keyword) {
    return new ParseResult<>(
        valueOrNull, problem, fix + " (the value " + keyword + " is also allowed)");
  }

  private static <T> ParseResult<T> of(T value) {
    return new ParseResult<>(value, "", "");
  }

  private static <T> ParseResult<T> invalid(
      @Nullable ConfigValue value, String expected, String fix) {
    String rendered = value == null ? "null" : render(value);
    return new ParseResult<>(
        null, "invalid value " + rendered + " (expected: " + expected + ")", fix);
  }

  private static ParseResult<String> invalid(@Nullable ConfigValue value, TextRule rule) {
    return rule.secret()
        ? new ParseResult<>(null, "invalid value (expected: " + rule.expected() + ")", "")
        : invalid(value, rule.expected(), "");
  }

  private static String didYouMean(Optional<String> suggestion) {
    return suggestion.map(each -> "Did you mean " + each + "? ").orElse("");
  }

  private static <T extends Comparable<T>> ParseResult<T> checkRange(
      ConfigValue value,
      Optional<T> parsed,
      String expected,
      String suggestion,
      T min,
      T max,
      Function<T, String> formatter) {
    String rangeHint = "Use a value from " + formatter.apply(min) + " to " + formatter.apply(max);
    if (parsed.isEmpty()) {
      return invalid(value, expected, suggestion + rangeHint);
    }
    T number = parsed.get();
    if (number.compareTo(min) >= 0 && number.compareTo(max) <= 0) {
      return of(number);
    }
    return new ParseResult<>(null, "the value " + render(value) + " is out of range", rangeHint);
  }

  private static boolean isScalar(ConfigValue value) {
    return value.valueType() != ConfigValueType.OBJECT
        && value.valueType() != ConfigValueType.LIST
        && value.valueType() != ConfigValueType.NULL;
  }
}
