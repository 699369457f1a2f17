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
import java.time.temporal.TemporalAccessor;

/**
 * Conversions from Java values to column values. The limits are the same for all databases, so that
 * a view that works on H2 also works on PostgreSQL.
 */
final class ColumnValues {

  private static final int MAX_DIGITS = 1000;
  private static final int MAX_YEAR = 9999;
  private static final Instant MIN_INSTANT = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant MAX_INSTANT = Instant.parse("9999-12-31T23:59:59.999999999Z");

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
      case INSTANT -> {
        Instant instant = Instant.from((TemporalAccessor) value);
        requireYear(!instant.isBefore(MIN_INSTANT) && !instant.isAfter(MAX_INSTANT));
        yield instant.truncatedTo(MICROS).atOffset(ZoneOffset.UTC);
      }
      case DATE -> date((LocalDate) value);
      case TIME -> ((LocalTime) value).truncatedTo(MICROS);
      case DATE_TIME -> {
        LocalDateTime time = (LocalDateTime) value;
        yield date(time.toLocalDate()).atTime(time.toLocalTime().truncatedTo(MICROS));
      }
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
    if (text.indexOf(0) >= 0) {
      throw containsNul();
    }
    if (!isStorable(text)) {
      throw new IllegalArgumentException(
          "contains an unpaired surrogate, which is not valid Unicode text");
    }
    return text;
  }

  private static String json(String json) {
    // Each backslash starts an escape sequence, whose second character may be a backslash.
    for (int i = json.indexOf('\\'); i >= 0; i = json.indexOf('\\', i + 2)) {
      if (json.startsWith("u0000", i + 1)) {
        throw containsNul();
      }
    }
    return json;
  }

  private static IllegalArgumentException containsNul() {
    return new IllegalArgumentException(
        "contains the character NUL (U+0000), which SQL text cannot store");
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

  private static LocalDate date(LocalDate date) {
    requireYear(date.getYear() >= 1 && date.getYear() <= MAX_YEAR);
    return date;
  }

  private static void requireYear(boolean inRange) {
    if (!inRange) {
      throw new IllegalArgumentException("is outside the years 1 to " + MAX_YEAR);
    }
  }
}
