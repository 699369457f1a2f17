package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.client.HttpDateParser;
import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts between HTTP dates (RFC 9110, section 5.6.7) and the ISO 8601 text of messages. */
final class HttpDates {
  private static final Set<String> DATE_HEADERS =
      Set.of("expires", "last-modified", "memento-datetime", "sunset");

  /** The range of Netty's formatter. Earlier dates would be Julian, and a year has four digits. */
  private static final Instant EARLIEST = Instant.parse("1601-01-01T00:00:00Z");

  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

  private HttpDates() {}

  /** Returns whether a response header holds a date after the given literal text. */
  static boolean isExpected(String header, String prefix) {
    String name = header.toLowerCase(Locale.ROOT);
    return DATE_HEADERS.contains(name)
        || (name.equals("set-cookie") && prefix.toLowerCase(Locale.ROOT).endsWith("expires="));
  }

  /** Returns the HTTP date for the text of an instant, or null if the text denotes none. */
  static @Nullable String format(String text) {
    return parseIso(text).or(() -> HttpDateParser.parse(text)).map(HttpDates::format).orElse(null);
  }

  private static String format(Instant time) {
    Instant clamped = time.isBefore(EARLIEST) ? EARLIEST : time.isAfter(LATEST) ? LATEST : time;
    return DateFormatter.format(Date.from(clamped));
  }

  /**
   * Rewrites the HTTP dates of a request header. A precondition without a valid date is ignored
   * (RFC 9110, section 13.1.3).
   */
  static List<String> toIsoTexts(String header, List<String> values) {
    List<String> texts =
        values.stream()
            .map(value -> HttpDateParser.parse(value).map(Instant::toString).orElse(value))
            .toList();
    boolean precondition =
        header.equalsIgnoreCase("If-Modified-Since")
            || header.equalsIgnoreCase("If-Unmodified-Since");
    return precondition && (texts.size() != 1 || parseIso(texts.get(0)).isEmpty())
        ? List.of()
        : texts;
  }

  private static Optional<Instant> parseIso(String text) {
    try {
      return Optional.of(ZonedDateTime.parse(text).toInstant());
    } catch (DateTimeParseException other) {
      return Optional.empty();
    }
  }
}
