package io.actormesh.runtime.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.MICROS;

import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.state.view.ColumnType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Conversions from Java values to column values. The limits are the same for all databases, so that
 * a view that works on H2 also works on PostgreSQL.
 */
final class ColumnValues {

  private static final int MAX_DIGITS = 1000;
  private static final LocalDateTime MIN_TIME =
      LocalDateTime.of(0, 12, 31, 23, 59, 59, 999_999_000);
  private static final LocalDateTime MAX_TIME = LocalDateTime.of(10_000, 1, 1, 0, 0);
  private static final String REPLACEMENT = Character.toString(0xFFFD);
  private static final Pattern UNSTORABLE = Pattern.compile("[\\x00\\p{Cs}]");

  /** An escape sequence. The group matches NUL or an unpaired surrogate. */
  private static final Pattern JSON_ESCAPE =
      Pattern.compile("(?i)\\\\(?:ud[89ab]..\\\\ud[c-f]..|(u0000|ud[89a-f]..)|.)");

  private ColumnValues() {}

  /** Returns the column type for a shape that is not an {@code Optional}. */
  static ColumnType typeOf(Shape shape) {
    if (!(shape instanceof Shape.Scalar scalar)) {
      return shape instanceof Shape.Constants ? ColumnType.TEXT : ColumnType.JSON;
    }
    return switch (scalar.name()) {
      case "boolean" -> ColumnType.BOOLEAN;
      case "byte", "short", "int", "year" -> ColumnType.INTEGER;
      case "long" -> ColumnType.BIGINT;
      case "float" -> ColumnType.REAL;
      case "double" -> ColumnType.DOUBLE;
      case "big-decimal", "big-integer", "duration" -> ColumnType.NUMERIC;
      case "uuid" -> ColumnType.UUID;
      case "instant", "offset-date-time", "zoned-date-time" -> ColumnType.INSTANT;
      case "local-date" -> ColumnType.DATE;
      case "local-time" -> ColumnType.TIME;
      case "local-date-time" -> ColumnType.DATE_TIME;
      case "byte-array" -> ColumnType.BYTES;
      default -> scalar.rawType().isArray() ? ColumnType.JSON : ColumnType.TEXT;
    };
  }

  /**
   * Converts a value, or the JSON text of a nested value. A column value converts to itself.
   *
   * @throws IllegalArgumentException if a database cannot store the value. The message continues a
   *     sentence about the field, and does not contain the value
   */
  static Object convert(ColumnType type, Object value) {
    return switch (type) {
      case BOOLEAN, BIGINT, UUID, BYTES -> value;
      case INTEGER -> value instanceof Year year ? year.getValue() : ((Number) value).intValue();
      // Adding zero turns -0.0 into 0.0, which H2 does implicitly.
      case REAL -> (Float) value + 0.0f;
      case DOUBLE -> (Double) value + 0.0;
      case NUMERIC -> decimal(value);
      case TEXT -> text(value instanceof Enum<?> constant ? constant.name() : value.toString());
      case JSON -> json((String) value);
      case INSTANT ->
          clamp(
                  Instant.from((TemporalAccessor) value),
                  MIN_TIME.toInstant(ZoneOffset.UTC),
                  MAX_TIME.toInstant(ZoneOffset.UTC))
              .truncatedTo(MICROS)
              .atOffset(ZoneOffset.UTC);
      case DATE -> clamp((LocalDate) value, MIN_TIME.toLocalDate(), MAX_TIME.toLocalDate());
      case TIME -> ((LocalTime) value).truncatedTo(MICROS);
      case DATE_TIME -> clamp((LocalDateTime) value, MIN_TIME, MAX_TIME).truncatedTo(MICROS);
    };
  }

  /** Returns an upper bound of the size of a column value in an index entry. */
  static int indexBytes(Object value) {
    if (value instanceof String text) {
      return text.getBytes(UTF_8).length;
    }
    return value instanceof BigDecimal number ? number.precision() / 2 + 8 : 16;
  }

  /** Returns whether a database can store the text. */
  static boolean isStorable(String text) {
    return text.codePoints().noneMatch(point -> point == 0 || isSurrogate(point));
  }

  private static boolean isSurrogate(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  private static String text(String text) {
    return isStorable(text)
        ? text
        : UNSTORABLE.matcher(text).replaceAll(REPLACEMENT) + IndexedText.hashSuffix(text);
  }

  private static String json(String json) {
    return json.indexOf('\\') < 0
        ? json
        : JSON_ESCAPE
            .matcher(json)
            .replaceAll(escape -> escape.group(1) == null ? "$0" : REPLACEMENT);
  }

  private static BigDecimal decimal(Object value) {
    if (value instanceof Duration duration) {
      return BigDecimal.valueOf(duration.toSeconds())
          .add(BigDecimal.valueOf(duration.toNanosPart(), 9));
    }
    BigDecimal number =
        value instanceof BigInteger integer ? new BigDecimal(integer) : (BigDecimal) value;
    if (number.scale() > MAX_DIGITS || (long) number.precision() - number.scale() > MAX_DIGITS) {
      throw new IllegalArgumentException(
          "has more than " + MAX_DIGITS + " digits before or after the decimal point");
    }
    return number;
  }

  private static <T extends Comparable<? super T>> T clamp(T value, T min, T max) {
    return value.compareTo(min) < 0 ? min : value.compareTo(max) > 0 ? max : value;
  }

  /**
   * Returns whether a column value represents all times before the year 1 or after the year 9999.
   */
  static boolean isClamped(@Nullable Object value) {
    return value instanceof TemporalAccessor time
        && time.isSupported(ChronoField.YEAR)
        && (time.get(ChronoField.YEAR) == MIN_TIME.getYear()
            || time.get(ChronoField.YEAR) == MAX_TIME.getYear());
  }

  /**
   * Returns a column value in a form that equals another exactly if a database finds them equal.
   */
  static Object canonical(Object value) {
    return value instanceof BigDecimal number ? number.stripTrailingZeros() : value;
  }
}
