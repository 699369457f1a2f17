package io.actormesh.runtime.ingress.request;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The bytes of a file that a {@code Range} header selects (RFC 9110, section 14.1.2).
 *
 * @param start the position of the first byte
 * @param end the position after the last byte
 */
public record ByteRange(long start, long end) {
  private static final Pattern SINGLE =
      Pattern.compile("(?i)bytes=[ \\t,]*+(\\d{0,40})-(\\d{0,40})[ \\t,]*+");
  private static final BigInteger MAX_POSITION = BigInteger.valueOf(Long.MAX_VALUE - 1);

  /**
   * Returns the range within a file of the given length, or empty if the header is invalid, has
   * another unit or lists several ranges. A server may send the whole file in all these cases.
   */
  static Optional<ByteRange> parse(String header, long length) {
    Matcher range = SINGLE.matcher(header);
    if (!range.matches() || (range.group(1).isEmpty() && range.group(2).isEmpty())) {
      return Optional.empty();
    }
    if (range.group(1).isEmpty()) {
      return Optional.of(new ByteRange(Math.max(0, length - number(range.group(2))), length));
    }
    long first = number(range.group(1));
    long last = range.group(2).isEmpty() ? MAX_POSITION.longValue() : number(range.group(2));
    return last < first
        ? Optional.empty()
        : Optional.of(new ByteRange(Math.min(first, length), Math.min(last + 1, length)));
  }

  private static long number(String digits) {
    return new BigInteger(digits).min(MAX_POSITION).longValue();
  }

  /**
   * Returns the bytes of a chunk that lie in this range, given the chunk's position in the file.
   */
  public ByteString slice(ByteString chunk, long position) {
    long from = Math.max(start, position);
    long until = Math.min(end, position + chunk.size());
    return from < until
        ? chunk.slice((int) (from - position), (int) (until - position))
        : ByteString.emptyByteString();
  }

  /** Returns the number of bytes, which is 0 if the range is unsatisfiable. */
  long size() {
    return end - start;
  }
}
