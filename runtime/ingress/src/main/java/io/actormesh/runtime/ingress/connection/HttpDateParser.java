package io.actormesh.runtime.ingress.connection;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the three formats of HTTP dates (RFC 9110, section 5.6.7). */
public final class HttpDateParser {
  /** The end of the three formats. Netty's parser would ignore any other time zone. */
  private static final Pattern END = Pattern.compile(".*:\\d\\d (GMT|\\d{4})");

  private HttpDateParser() {}

  /** Returns the instant, or empty if the text is not an HTTP date. */
  public static Optional<Instant> parse(String text) {
    return END.matcher(text).matches()
        ? Optional.ofNullable(DateFormatter.parseHttpDate(text)).map(date -> date.toInstant())
        : Optional.empty();
  }
}
