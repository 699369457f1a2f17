package io.actormesh.runtime.codec.json;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Shape;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the unambiguous spellings of a scalar as its standard text. Any other text is returned
 * unchanged, so that the strict parser reports it.
 */
final class LenientText {
  private static final Set<String> INTEGERS =
      Set.of("byte", "short", "int", "long", "big-integer", "year");
  private static final Set<Class<?>> TIMES =
      Set.of(
          Instant.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          LocalDateTime.class,
          OffsetTime.class,
          LocalTime.class);
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]{1,3})?");

  /** A time whose offset may have lost its plus sign to the decoding of a query. */
  private static final Pattern TIME =
      Pattern.compile(
          "((?<date>\\d{4}-\\d\\d-\\d\\d)[Tt ])?(?<minutes>\\d\\d:\\d\\d)(?<seconds>:\\d\\d([.,]\\d{1,9})?)?"
              + "( ?(?<utc>[Zz]|UTC|GMT)| ?(?<sign>[ +-])(?<hours>\\d\\d)(:?(?<offset>\\d\\d))?)?(?<zone>\\[.+])?");

  private LenientText() {}

  static boolean isInteger(Shape.Scalar scalar) {
    return INTEGERS.contains(scalar.name());
  }

  static boolean isTime(Shape.Scalar scalar) {
    return TIMES.contains(scalar.rawType());
  }

  static boolean isNumber(String text) {
    return text.length() <= ScalarText.MAX_NUMBER_LENGTH && NUMBER.matcher(text).matches();
  }

  static String normalize(Shape.Scalar scalar, String text) {
    if (scalar.name().equals("boolean")) {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "true", "1" -> "true";
        case "false", "0" -> "false";
        default -> text;
      };
    }
    if (isInteger(scalar) && isNumber(text)) {
      BigDecimal number = new BigDecimal(text).stripTrailingZeros();
      return number.scale() <= 0 ? number.toPlainString() : text;
    }
    return isTime(scalar) ? time(text) : text;
  }

  private static String time(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return text;
    }
    StringBuilder result = new StringBuilder();
    if (time.group("date") != null) {
      result.append(time.group("date")).append('T');
    }
    result
        .append(time.group("minutes"))
        .append(requireNonNullElse(time.group("seconds"), ":00").replace(',', '.'));
    if (time.group("utc") != null) {
      result.append('Z');
    } else if (time.group("sign") != null) {
      result.append(time.group("sign").equals("-") ? '-' : '+').append(time.group("hours"));
      result.append(':').append(requireNonNullElse(time.group("offset"), "00"));
    }
    return result.append(requireNonNullElse(time.group("zone"), "")).toString();
  }
}
