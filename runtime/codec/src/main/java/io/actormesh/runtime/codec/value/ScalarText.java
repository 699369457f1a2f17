package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Shape;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Converts scalars to and from text. The text form of a value is its {@code toString()} result,
 * except that a locale uses its language tag.
 */
public final class ScalarText {
  /**
   * The maximum length of an untrusted number in characters. Parsing takes quadratic time in the
   * number of digits.
   */
  public static final int MAX_NUMBER_LENGTH = 1000;

  /**
   * The maximum absolute scale of a decimal. A number such as {@code 1e999999999} is short on the
   * wire but extremely expensive in arithmetic.
   */
  static final int MAX_SCALE = 10_000;

  private static final Pattern DECIMAL =
      Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?|NaN|-?Infinity");
  private static final int UUID_LENGTH = 36;
  private static final Map<Class<?>, Function<String, Object>> PARSERS = parsers();

  private static final Map<Class<?>, DateTimeFormatter> TIME_FORMATS =
      Map.of(
          LocalTime.class, DateTimeFormatter.ISO_LOCAL_TIME,
          LocalDateTime.class, DateTimeFormatter.ISO_LOCAL_DATE_TIME,
          OffsetTime.class, DateTimeFormatter.ISO_OFFSET_TIME,
          OffsetDateTime.class, DateTimeFormatter.ISO_OFFSET_DATE_TIME);

  private ScalarText() {}

  /**
   * Returns the parser for the type, or empty if the type has no text form (for example, an array).
   */
  public static Optional<Function<String, Object>> parserFor(Class<?> type) {
    return Optional.ofNullable(PARSERS.get(type));
  }

  /**
   * Returns the text form of a value.
   *
   * @param type the expected class, which must not be primitive; a value of another class is
   *     rejected even if its text would be valid
   */
  public static String write(Class<?> type, Object value) {
    if (type == Instant.class) {
      return InstantText.format((Instant) value);
    }
    return type == Locale.class ? StandardText.of((Locale) value) : type.cast(value).toString();
  }

  /** Returns the text of a JSON value. RFC 3339 requires seconds, which the JDK omits if zero. */
  public static String writeJson(Class<?> type, Object value) {
    DateTimeFormatter withSeconds = TIME_FORMATS.get(type);
    return withSeconds != null && ((TemporalAccessor) value).get(ChronoField.NANO_OF_SECOND) == 0
        ? withSeconds.format((TemporalAccessor) value)
        : write(type, value);
  }

  /** Parses the text form of a scalar. */
  public static Object parse(Function<String, Object> parser, String text, Shape.Scalar scalar) {
    try {
      return parser.apply(text);
    } catch (StandardText.InvalidTextException invalid) {
      throw FieldProblem.unreadable(
          "expected " + Expected.text(scalar) + ": " + invalid.getMessage());
    } catch (FieldProblem problem) {
      throw problem;
    } catch (RuntimeException malformed) {
      throw FieldProblem.unreadable("expected " + Expected.text(scalar));
    }
  }

  /** Rejects a number that the readers of the binary formats would reject. */
  public static BigInteger checkWritable(BigInteger number) {
    if (number.bitLength() >= MAX_NUMBER_LENGTH * Byte.SIZE) {
      throw FieldProblem.unwritable(
          "the number exceeds the limit of " + MAX_NUMBER_LENGTH + " bytes");
    }
    return number;
  }

  /** Rejects a decimal that the readers of the binary formats would reject. */
  public static BigDecimal checkWritable(BigDecimal number) {
    if (Math.abs((long) number.scale()) > MAX_SCALE) {
      throw FieldProblem.unwritable(
          "the scale "
              + number.scale()
              + " is out of range (expected: -"
              + MAX_SCALE
              + " to "
              + MAX_SCALE
              + ")");
    }
    // Reading the unscaled value allocates, so it is skipped for a number that is certainly short.
    if (number.precision() > MAX_NUMBER_LENGTH) {
      var unused = checkWritable(number.unscaledValue());
    }
    return number;
  }

  public static BigDecimal checkScale(BigDecimal number) {
    if (Math.abs((long) number.scale()) > MAX_SCALE) {
      throw FieldProblem.unreadable("expected a number with a scale of at most " + MAX_SCALE);
    }
    return number;
  }

  private static Map<Class<?>, Function<String, Object>> parsers() {
    Map<Class<?>, Function<String, Object>> parsers = new HashMap<>();
    addNumberParsers(parsers);
    addTimeParsers(parsers);
    parsers.put(String.class, text -> text);
    parsers.put(boolean.class, ScalarText::bool);
    parsers.put(Boolean.class, ScalarText::bool);
    parsers.put(char.class, ScalarText::character);
    parsers.put(Character.class, ScalarText::character);
    parsers.put(UUID.class, ScalarText::uuid);
    parsers.put(URI.class, StandardText::uri);
    parsers.put(Currency.class, StandardText::currency);
    parsers.put(Locale.class, StandardText::locale);
    return Map.copyOf(parsers);
  }

  private static void addNumberParsers(Map<Class<?>, Function<String, Object>> parsers) {
    for (Class<?> type : new Class<?>[] {byte.class, Byte.class}) {
      parsers.put(type, Byte::valueOf);
    }
    for (Class<?> type : new Class<?>[] {short.class, Short.class}) {
      parsers.put(type, Short::valueOf);
    }
    for (Class<?> type : new Class<?>[] {int.class, Integer.class}) {
      parsers.put(type, Integer::valueOf);
    }
    for (Class<?> type : new Class<?>[] {long.class, Long.class}) {
      parsers.put(type, Long::valueOf);
    }
    for (Class<?> type : new Class<?>[] {float.class, Float.class}) {
      parsers.put(type, text -> Float.valueOf(decimal(text)));
    }
    for (Class<?> type : new Class<?>[] {double.class, Double.class}) {
      parsers.put(type, text -> Double.valueOf(decimal(text)));
    }
    parsers.put(BigInteger.class, text -> new BigInteger(checkLength(text)));
    parsers.put(BigDecimal.class, text -> checkScale(new BigDecimal(checkLength(text))));
  }

  private static void addTimeParsers(Map<Class<?>, Function<String, Object>> parsers) {
    parsers.put(Instant.class, InstantText::parse);
    parsers.put(Duration.class, Duration::parse);
    parsers.put(Period.class, Period::parse);
    parsers.put(LocalDate.class, LocalDate::parse);
    parsers.put(LocalTime.class, LocalTime::parse);
    parsers.put(LocalDateTime.class, LocalDateTime::parse);
    parsers.put(OffsetTime.class, OffsetTime::parse);
    parsers.put(OffsetDateTime.class, OffsetDateTime::parse);
    parsers.put(ZonedDateTime.class, ZonedDateTime::parse);
    // Year.parse() is not used because it requires four digits, and Year.toString() does not pad.
    parsers.put(Year.class, text -> Year.of(Integer.parseInt(text)));
    parsers.put(YearMonth.class, ScalarText::yearMonth);
    parsers.put(MonthDay.class, MonthDay::parse);
    parsers.put(ZoneId.class, ZoneId::of);
    parsers.put(ZoneOffset.class, ZoneOffset::of);
  }

  private static Object yearMonth(String text) {
    // YearMonth.toString() omits the sign that parse() requires for a year with over four digits.
    return YearMonth.parse(text.indexOf('-') > 4 && !text.startsWith("+") ? "+" + text : text);
  }

  private static Object bool(String text) {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException();
    };
  }

  private static Object character(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException();
    }
    return text.charAt(0);
  }

  private static Object uuid(String text) {
    // UUID.fromString() also accepts abbreviated forms such as 1-1-1-1-1.
    if (text.length() != UUID_LENGTH) {
      throw new IllegalArgumentException();
    }
    return UUID.fromString(text);
  }

  private static String decimal(String text) {
    // Double.valueOf() also accepts whitespace, hexadecimal notation and a type suffix.
    if (!DECIMAL.matcher(checkLength(text)).matches()) {
      throw new IllegalArgumentException();
    }
    return text;
  }

  private static String checkLength(String number) {
    if (number.length() > MAX_NUMBER_LENGTH) {
      throw FieldProblem.unreadable(
          "expected a number of at most " + MAX_NUMBER_LENGTH + " characters");
    }
    return number;
  }
}
