package io.actormesh.runtime.codec.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Converts instants to and from text exactly as {@link Instant} does. The JDK's general formatter
 * costs more than all other fields of a typical record, so the usual form bypasses it.
 */
final class InstantText {

  /** The pattern of the longest common instant. Each 0 matches any digit. */
  private static final String FORM = "0000-00-00T00:00:00.000000000Z";

  private static final int SECONDS_END = 19;
  private static final int NANOS_END = 29;

  /** The start of the year 10000, whose text has a sign and five digits. */
  private static final long END_SECOND = 253_402_300_800L;

  private InstantText() {}

  static String format(Instant instant) {
    if (instant.getEpochSecond() < 0 || instant.getEpochSecond() >= END_SECOND) {
      return instant.toString();
    }
    LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    byte[] text = FORM.getBytes(ISO_8859_1);
    put(text, 4, time.getYear());
    put(text, 7, time.getMonthValue());
    put(text, 10, time.getDayOfMonth());
    put(text, 13, time.getHour());
    put(text, 16, time.getMinute());
    put(text, SECONDS_END, time.getSecond());
    put(text, NANOS_END, time.getNano());
    int end = time.getNano() == 0 ? SECONDS_END : NANOS_END;
    for (int rest = time.getNano(); rest > 0 && rest % 1_000 == 0; rest /= 1_000) {
      end -= 3;
    }
    text[end] = 'Z';
    return new String(text, 0, end + 1, ISO_8859_1);
  }

  private static void put(byte[] text, int end, int number) {
    for (int i = end - 1, rest = number; rest > 0; i--, rest /= 10) {
      text[i] = (byte) ('0' + rest % 10);
    }
  }

  static Instant parse(String text) {
    if (!hasUsualForm(text)) {
      return Instant.parse(text);
    }
    try {
      return LocalDateTime.of(
              digits(text, 0, 4),
              digits(text, 5, 7),
              digits(text, 8, 10),
              digits(text, 11, 13),
              digits(text, 14, 16),
              digits(text, 17, SECONDS_END),
              digits(text, SECONDS_END + 1, NANOS_END))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException outOfRange) {
      // The JDK accepts 24:00 and leap seconds.
      return Instant.parse(text);
    }
  }

  private static boolean hasUsualForm(String text) {
    int end = text.length() - 1;
    boolean usual = end >= SECONDS_END && end <= NANOS_END && text.charAt(end) == 'Z';
    for (int i = 0; usual && i < end; i++) {
      char c = text.charAt(i);
      usual = FORM.charAt(i) == '0' ? c >= '0' && c <= '9' : c == FORM.charAt(i);
    }
    return usual;
  }

  /** Returns the number in a range, in which the digits that a short fraction omits are zeros. */
  private static int digits(String text, int start, int end) {
    int number = 0;
    for (int i = start; i < end; i++) {
      number = 10 * number + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
    }
    return number;
  }
}
