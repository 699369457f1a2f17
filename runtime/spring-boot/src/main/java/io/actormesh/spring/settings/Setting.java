package io.actormesh.spring.settings;

import io.actormesh.runtime.config.UnitFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A key of the node's configuration.
 *
 * @param path the keys and list indexes, in their canonical spelling
 * @param defaultValue the value in {@code reference.conf}, or null if the key has none
 * @param text whether the value is the user's own text, such as a label or a header value
 */
record Setting(List<Object> path, @Nullable Object defaultValue, boolean text) {

  /** Matches the keys whose text can look like a number. */
  private static final Pattern EXACT_TEXT =
      Pattern.compile("actormesh\\.node\\..*|.*\\.(password|token|secret|app-version)");

  private static final Pattern DURATION =
      Pattern.compile("\\d+ ?(ms|s|m|h|d|(milli)?seconds?|minutes?|hours?|days?)");
  private static final Pattern SIZE = Pattern.compile("\\d+ ?([kKMG](iB|B)?|[bB]|bytes)|auto");
  private static final Pattern SPRING_SIZE = Pattern.compile("(\\d+)([KMGT])B");

  /**
   * Converts the value of a property to the form that this setting expects.
   *
   * @throws IllegalArgumentException if YAML may have changed the value
   */
  Object convert(String property, Object value) {
    String key = path.stream().map(String::valueOf).collect(Collectors.joining("."));
    if (value instanceof Double && EXACT_TEXT.matcher(key).matches()) {
      throw new IllegalArgumentException(
          property
              + ": YAML has read the value as a number, which turns 1.10 into 1.1. Put it in quotes");
    }
    // YAML reads off as a boolean, even if it is a log level or replaces a duration.
    if (value instanceof Boolean flag && acceptsKeywords()) {
      return flag ? "on" : "off";
    }
    String written = value.toString();
    // Spring writes a list as comma-separated text, and an empty list or map as an empty string.
    if (defaultValue instanceof List) {
      return Stream.of(written.split(",", -1))
          .map(String::strip)
          .filter(each -> !each.isEmpty())
          .toList();
    }
    if (defaultValue instanceof Map && (written.isEmpty() || written.equals("{}"))) {
      return Map.of();
    }
    return defaultValue instanceof String known ? withStandardUnit(written, known) : written;
  }

  private boolean acceptsKeywords() {
    return defaultValue == null
        ? !text && path.get(0).equals(SettingTree.MESH)
        : defaultValue instanceof String known && !known.isEmpty();
  }

  /**
   * Converts Spring's forms, in which {@code PT10S} is a duration and {@code 1MB} is a mebibyte.
   */
  private static String withStandardUnit(String written, String known) {
    Matcher size = SPRING_SIZE.matcher(written);
    if (size.matches() && SIZE.matcher(known).matches()) {
      return size.group(1) + " " + size.group(2) + "iB";
    }
    return DURATION.matcher(known).matches() || known.equals("auto")
        ? UnitFormat.isoDuration(written).map(UnitFormat::format).orElse(written)
        : written;
  }
}
