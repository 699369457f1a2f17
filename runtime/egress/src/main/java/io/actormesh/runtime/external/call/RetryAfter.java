package io.actormesh.runtime.external.call;

import io.actormesh.runtime.client.HttpDateParser;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the delay that a response requests (RFC 9110, section 10.2.3). */
final class RetryAfter {
  private static final Pattern DIGITS = Pattern.compile("\\d+");
  private static final int MAX_DIGITS = 9;

  private RetryAfter() {}

  /**
   * Returns the delay, or null if the response has no valid header. A date counts from the
   * response's own date if it has one, so that the clocks of the two servers need not agree.
   */
  static @Nullable Duration of(HttpHeaders headers, Instant now) {
    String value = headers.get(HttpHeaderNames.RETRY_AFTER, "").strip();
    if (DIGITS.matcher(value).matches()) {
      return Duration.ofSeconds(
          value.length() > MAX_DIGITS ? Integer.MAX_VALUE : Long.parseLong(value));
    }
    Instant time = parseDate(value);
    if (time == null) {
      return null;
    }
    Instant sent =
        Objects.requireNonNullElse(parseDate(headers.get(HttpHeaderNames.DATE, "")), now);
    return Duration.ofMillis(
        Math.min(Integer.MAX_VALUE * 1000L, Math.max(0, Duration.between(sent, time).toMillis())));
  }

  /** Returns the delay of gRPC's {@code grpc-retry-pushback-ms}, or null if there is none. */
  static @Nullable Duration ofGrpc(HttpHeaders trailers) {
    String pushback = trailers.get("grpc-retry-pushback-ms", "");
    return pushback.matches("\\d{1,9}") ? Duration.ofMillis(Long.parseLong(pushback)) : null;
  }

  private static @Nullable Instant parseDate(String text) {
    return HttpDateParser.parseInAnyZone(text.strip()).orElse(null);
  }
}
