package io.actormesh.runtime.client;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Parses the three formats of HTTP dates (RFC 9110, section 5.6.7).
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HttpDateParser {
  /** The end of the three formats. Netty's parser would ignore any other time zone. */
  private static final Pattern END = Pattern.compile(".*:\\d\\d (GMT|\\d{4})");

  private static final Pattern ZONE =
      Pattern.compile(
          "(?<date>.*:\\d\\d:\\d\\d)(?: ?(?:GMT|UTC?|Z))?(?: ?(?<offset>[+-](?:0\\d|1[0-4]):?[0-5]\\d))?");

  private HttpDateParser() {}

  /** Returns the instant, or empty if the text is not an HTTP date. */
  public static Optional<Instant> parse(String text) {
    return END.matcher(text).matches()
        ? Optional.ofNullable(DateFormatter.parseHttpDate(text)).map(date -> date.toInstant())
        : Optional.empty();
  }

  /**
   * Also accepts the zone {@code UTC} and a numeric offset, which some servers send. Conditional
   * requests must not use this method, because they have to ignore an invalid date.
   */
  public static Optional<Instant> parseInAnyZone(String text) {
    Matcher zone = ZONE.matcher(text);
    if (!zone.matches()) {
      return parse(text);
    }
    String offset = zone.group("offset");
    int seconds = offset == null ? 0 : ZoneOffset.of(offset).getTotalSeconds();
    return parse(zone.group("date") + " GMT").map(date -> date.minusSeconds(seconds));
  }
}
