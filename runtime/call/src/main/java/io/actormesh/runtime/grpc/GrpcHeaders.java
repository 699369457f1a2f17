package io.actormesh.runtime.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.util.PercentDecoding;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names and value formats of gRPC's headers and trailers. */
public final class GrpcHeaders {

  public static final String CONTENT_TYPE = "application/grpc";
  public static final String STATUS = "grpc-status";
  public static final String MESSAGE = "grpc-message";
  public static final String TIMEOUT = "grpc-timeout";
  public static final String ENCODING = "grpc-encoding";
  public static final String ACCEPT_ENCODING = "grpc-accept-encoding";

  /** The delay before a retry in milliseconds. A negative value forbids a retry (gRFC A6). */
  public static final String PUSHBACK = "grpc-retry-pushback-ms";

  /** The trailer with the mesh's error code, such as {@code MESH-NO-ROUTE}. */
  public static final String MESH_CODE = "mesh-code";

  /** The trailer that reports whether a failed call started: no, maybe or yes. */
  public static final String MESH_STARTED = "mesh-started";

  /** The maximum length of an encoded message. Clients may limit all trailers to 8 KiB. */
  private static final int MAX_MESSAGE_LENGTH = 2048;

  private static final int MAX_TIMEOUT_DIGITS = 8;
  private static final long MAX_TIMEOUT_AMOUNT = 99_999_999;
  private static final String UNIT_LETTERS = "numSMH";
  private static final TimeUnit[] UNITS = {
    TimeUnit.NANOSECONDS,
    TimeUnit.MICROSECONDS,
    TimeUnit.MILLISECONDS,
    TimeUnit.SECONDS,
    TimeUnit.MINUTES,
    TimeUnit.HOURS
  };

  /** The longest timeout. It leaves room for arithmetic on nanosecond clocks. */
  private static final long MAX_TIMEOUT_NANOS = Long.MAX_VALUE / 4;

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The trailer with a serialized {@code google.rpc.Status}. */
  public static final String STATUS_DETAILS = "grpc-status-details-bin";

  private static final Pattern METADATA_NAME =
      Pattern.compile(
          STATUS_DETAILS
              + "|(?!grpc-|mesh-|(content-(type|length)|te|host|connection|keep-alive|proxy-connection|transfer-encoding|upgrade|trailer)$)[0-9a-z_.-]+");

  private GrpcHeaders() {}

  /** Returns whether a content type denotes gRPC. gRPC-Web is a different protocol. */
  public static boolean isGrpc(@Nullable String contentType) {
    int length = CONTENT_TYPE.length();
    return contentType != null
        && contentType.regionMatches(true, 0, CONTENT_TYPE, 0, length)
        && (contentType.length() == length || "+;".indexOf(contentType.charAt(length)) >= 0);
  }

  /** Parses a {@code grpc-timeout} value. Returns null if it is malformed. */
  public static @Nullable Duration parseTimeout(String value) {
    int digits = value.length() - 1;
    int unit = digits < 1 ? -1 : UNIT_LETTERS.indexOf(value.charAt(digits));
    if (unit < 0 || digits > MAX_TIMEOUT_DIGITS) {
      return null;
    }
    long amount = 0;
    for (int i = 0; i < digits; i++) {
      char digit = value.charAt(i);
      if (digit < '0' || digit > '9') {
        return null;
      }
      amount = 10 * amount + digit - '0';
    }
    return Duration.ofNanos(Math.min(UNITS[unit].toNanos(amount), MAX_TIMEOUT_NANOS));
  }

  /** Formats a {@code grpc-timeout} value in the finest unit that fits into eight digits. */
  public static String formatTimeout(long nanos) {
    int unit = 0;
    long amount = Math.max(1, nanos);
    while (amount > MAX_TIMEOUT_AMOUNT) {
      amount = UNITS[++unit].convert(nanos, TimeUnit.NANOSECONDS);
    }
    return Long.toString(amount) + UNIT_LETTERS.charAt(unit);
  }

  /** Percent-encodes a {@code grpc-message} value, and truncates it after 2,048 characters. */
  public static String encodeMessage(String text) {
    StringBuilder encoded = new StringBuilder();
    byte[] bytes = text.getBytes(UTF_8);
    for (int i = 0; i < bytes.length; i++) {
      byte b = bytes[i];
      boolean startsCharacter = (b & 0xc0) != 0x80;
      if (startsCharacter && encoded.length() >= MAX_MESSAGE_LENGTH) {
        return encoded.append("...").toString();
      }
      // HTTP/2 forbids a space at either end of a field value.
      boolean outerSpace = b == ' ' && (i == 0 || i == bytes.length - 1);
      if (b >= ' ' && b <= '~' && b != '%' && !outerSpace) {
        encoded.append((char) b);
      } else {
        encoded.append('%').append(HEX.toHexDigits(b));
      }
    }
    return encoded.toString();
  }

  /** Decodes a {@code grpc-message} value. Invalid escapes are kept as they are. */
  public static String decodeMessage(CharSequence value) {
    // A header value has one character per byte.
    return PercentDecoding.decodeUtf8(value.toString().getBytes(ISO_8859_1), "");
  }

  /**
   * Returns whether a header or a trailer is metadata of an application, instead of belonging to
   * gRPC, HTTP/2 or the mesh.
   */
  public static boolean isMetadata(String lowercaseName, String value) {
    return METADATA_NAME.matcher(lowercaseName).matches()
        && value.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
