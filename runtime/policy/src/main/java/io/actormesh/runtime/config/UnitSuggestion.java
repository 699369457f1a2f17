package io.actormesh.runtime.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Leniently parses common unit spellings that Typesafe Config does not support. */
final class UnitSuggestion {

  private static final Pattern AMOUNT =
      Pattern.compile("([0-9]+(?:[.,][0-9]+)?)\\s*([a-zA-Zµ]+)\\.?");

  private static final Map<String, Duration> TIME_UNITS =
      Map.ofEntries(
          Map.entry("msec", Duration.ofMillis(1)),
          Map.entry("msecs", Duration.ofMillis(1)),
          Map.entry("ms", Duration.ofMillis(1)),
          Map.entry("s", Duration.ofSeconds(1)),
          Map.entry("sec", Duration.ofSeconds(1)),
          Map.entry("secs", Duration.ofSeconds(1)),
          Map.entry("min", Duration.ofMinutes(1)),
          Map.entry("mins", Duration.ofMinutes(1)),
          Map.entry("second", Duration.ofSeconds(1)),
          Map.entry("seconds", Duration.ofSeconds(1)),
          Map.entry("minute", Duration.ofMinutes(1)),
          Map.entry("minutes", Duration.ofMinutes(1)),
          Map.entry("hour", Duration.ofHours(1)),
          Map.entry("hours", Duration.ofHours(1)),
          Map.entry("hr", Duration.ofHours(1)),
          Map.entry("hrs", Duration.ofHours(1)));

  private static final Map<String, Long> SIZE_UNITS =
      Map.of(
          "kb", 1L << 10, "mb", 1L << 20, "gb", 1L << 30, "kib", 1L << 10, "mib", 1L << 20, "gib",
          1L << 30);

  private UnitSuggestion() {}

  /** Parses a duration such as {@code 1 min}. Returns empty if the format is not recognized. */
  static Optional<Duration> duration(String text) {
    return parseNanos(text, TIME_UNITS).map(Duration::ofNanos);
  }

  /**
   * Parses a size such as {@code 512KB}, using binary units. Returns empty if the format is not
   * recognized.
   */
  static Optional<Long> bytes(String text) {
    Matcher matcher = AMOUNT.matcher(text.strip());
    Long unit =
        matcher.matches() ? SIZE_UNITS.get(matcher.group(2).toLowerCase(Locale.ROOT)) : null;
    return unit == null
        ? Optional.empty()
        : Optional.of(number(matcher).multiply(BigDecimal.valueOf(unit)).longValue());
  }

  private static Optional<Long> parseNanos(String text, Map<String, Duration> units) {
    Matcher matcher = AMOUNT.matcher(text.strip());
    Duration unit = matcher.matches() ? units.get(matcher.group(2).toLowerCase(Locale.ROOT)) : null;
    return unit == null
        ? Optional.empty()
        : Optional.of(number(matcher).multiply(BigDecimal.valueOf(unit.toNanos())).longValue());
  }

  private static BigDecimal number(Matcher matcher) {
    return new BigDecimal(matcher.group(1).replace(',', '.'));
  }
}
