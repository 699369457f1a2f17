package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Parses and formats durations and sizes with units.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class UnitFormat {

  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;

  private static final Pattern HEXADECIMAL = Pattern.compile("0x\\p{XDigit}+");
  private static final Pattern DIGIT_SEPARATOR = Pattern.compile("(?<=\\d)_(?=\\d)");

  private UnitFormat() {}

  static Optional<Long> integer(ConfigValue value) {
    if (!isNumberOrText(value)) {
      return Optional.empty();
    }
    String text = text(value);
    try {
      // Numbers in YAML policies reach this parser unchanged, so it also accepts YAML's hexadecimal
      // notation and digit separators.
      return Optional.of(
          HEXADECIMAL.matcher(text).matches()
              ? Long.decode(text)
              : new BigDecimal(withoutSeparators(text)).longValueExact());
    } catch (ArithmeticException | NumberFormatException notAnInteger) {
      return Optional.empty();
    }
  }

  static Optional<Double> decimal(ConfigValue value) {
    if (!isNumberOrText(value)) {
      return Optional.empty();
    }
    try {
      double parsed = Double.parseDouble(withoutSeparators(text(value)));
      return Double.isNaN(parsed) ? Optional.empty() : Optional.of(parsed);
    } catch (NumberFormatException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Parses a duration. A number without a unit is rejected, because HOCON would silently interpret
   * {@code deadline = 15} as milliseconds.
   */
  static Optional<Duration> duration(ConfigValue value) {
    if (value.valueType() != ConfigValueType.STRING || text(value).matches("[-+]?[0-9.]+")) {
      return Optional.empty();
    }
    Optional<Duration> iso = isoDuration(text(value));
    if (iso.isPresent()) {
      return iso;
    }
    try {
      return Optional.of(wrapped(value).getDuration("v"));
    } catch (ConfigException invalid) {
      // Also accept units that HOCON lacks, such as "1 min". A value with a comma, such as "1,5 s",
      // is rejected because its meaning depends on the locale.
      return text(value).contains(",") ? Optional.empty() : UnitSuggestion.duration(text(value));
    }
  }

  /** Parses an ISO 8601 duration, such as {@code PT10S}, which Spring users write. */
  public static Optional<Duration> isoDuration(String text) {
    try {
      return text.regionMatches(true, 0, "P", 0, 1)
          ? Optional.of(Duration.parse(text))
          : Optional.empty();
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }

  static Optional<Long> bytes(ConfigValue value) {
    if (!isNumberOrText(value)) {
      return Optional.empty();
    }
    try {
      return integer(value).or(() -> Optional.of(wrapped(value).getBytes("v")));
    } catch (ConfigException invalid) {
      // Also accept binary units in any case, such as "2 mib". "2 mb" is rejected because it could
      // be decimal or binary.
      String text = text(value).toLowerCase(Locale.ROOT);
      return text.endsWith("ib") && !text.contains(",")
          ? UnitSuggestion.bytes(text)
          : Optional.empty();
    }
  }

  static Optional<Boolean> flag(ConfigValue value) {
    return switch (text(value).toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes" -> Optional.of(true);
      case "false", "off", "no" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** Formats a duration in configuration syntax, such as {@code 15 s} or {@code 200 ms}. */
  public static String format(Duration duration) {
    if (!duration.isZero() && duration.equals(Duration.ofSeconds(duration.toSeconds()))) {
      return duration.toSeconds() + " s";
    }
    long nanos = duration.toNanos();
    return nanos % 1_000_000 == 0 ? nanos / 1_000_000 + " ms" : nanos + " ns";
  }

  /** Formats a size in configuration syntax, such as {@code 4 MiB}. */
  public static String formatBytes(long bytes) {
    if (bytes != 0 && bytes % MIB == 0) {
      return bytes / MIB + " MiB";
    }
    return bytes != 0 && bytes % KIB == 0 ? bytes / KIB + " KiB" : bytes + " B";
  }

  /**
   * Returns a scalar exactly as it was written, so that the version {@code 1.10} does not become
   * {@code 1.1}.
   */
  public static String text(ConfigValue value) {
    String text =
        value.valueType() == ConfigValueType.NUMBER
            ? wrapped(value).getString("v")
            : String.valueOf(value.unwrapped());
    return text.strip();
  }

  private static String withoutSeparators(String number) {
    return DIGIT_SEPARATOR.matcher(number).replaceAll("");
  }

  private static boolean isNumberOrText(ConfigValue value) {
    return value.valueType() == ConfigValueType.NUMBER
        || value.valueType() == ConfigValueType.STRING;
  }

  private static Config wrapped(ConfigValue value) {
    return value.atKey("v");
  }
}
