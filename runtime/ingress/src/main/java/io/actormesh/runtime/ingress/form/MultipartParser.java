package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An incremental parser of {@code multipart/form-data} (RFC 7578) that takes linear time. It
 * accepts any boundary, and lines that end with LF. It omits a file input in which nothing is
 * selected. Not thread-safe.
 *
 * <p>The parsers of Pekko HTTP and Netty do not serve: they discard or rewrite headers.
 */
final class MultipartParser {
  static final int MAX_PARTS = 1_000;

  /** The maximum length of a boundary, and of the white space that may follow it. */
  private static final int MAX_BOUNDARY = 256;

  private static final int INCOMPLETE = -1;
  private static final int NO_DELIMITER = -2;

  private enum State {
    PREAMBLE,
    HEADERS,
    CONTENT,
    EPILOGUE
  }

  /** A line feed, two hyphens and the boundary. */
  private final byte[] delimiter;

  /** The shift of Horspool's search for each value of the window's last byte. */
  private final int[] shifts = new int[256];

  private State state = State.PREAMBLE;
  private byte[] buffer = {'\n'};
  private int position;

  /** Whether the buffer starts with a line feed that may begin a delimiter but is not content. */
  private boolean afterHeaders;

  /** Whether the current part began with CRLF. Otherwise, a CR at its end is content. */
  private boolean usesCrLf;

  private PartHeaders headers = new PartHeaders();
  private int parts;

  /** The start of a part with an empty file name, which is withheld until it has content. */
  private BodyPart.@Nullable Start withheld;

  MultipartParser(String contentType) {
    String boundary = HeaderValue.parse(contentType).parameter("boundary");
    if (boundary == null || boundary.isEmpty() || boundary.length() > MAX_BOUNDARY) {
      throw FormText.invalid(
          "The Content-Type of a multipart form must have a boundary parameter of 1 to "
              + MAX_BOUNDARY
              + " characters.");
    }
    delimiter = ("\n--" + boundary).getBytes(ISO_8859_1);
    Arrays.fill(shifts, delimiter.length);
    for (int i = 0; i < delimiter.length - 1; i++) {
      shifts[delimiter[i] & 0xff] = delimiter.length - 1 - i;
    }
  }

  /** Adds input after {@link #next} has returned null. The array must not change afterward. */
  void feed(byte[] input) {
    int kept = buffer.length - position;
    if (kept == 0) {
      buffer = input;
    } else {
      buffer = Arrays.copyOfRange(buffer, position, buffer.length + input.length);
      System.arraycopy(input, 0, buffer, kept, input.length);
    }
    position = 0;
  }

  /** Rejects the form if the input has ended before the closing boundary. */
  void finish() {
    if (state != State.EPILOGUE) {
      throw FormText.invalid(
          state == State.PREAMBLE
              ? "The body is not a valid multipart form: it lacks the boundary of its Content-Type."
              : "The body is not a valid multipart form: it ends before its closing boundary.");
    }
  }

  /** Returns the next event, or null if more input is needed. */
  @Nullable BodyPart next() {
    while (true) {
      State before = state;
      BodyPart event =
          switch (state) {
            case PREAMBLE, CONTENT -> readContent();
            case HEADERS -> readHeaders();
            case EPILOGUE -> {
              position = buffer.length;
              yield null;
            }
          };
      if (event != null || state == before) {
        return event;
      }
    }
  }

  private @Nullable BodyPart readHeaders() {
    for (; position < buffer.length; position++) {
      if (headers.add(buffer[position])) {
        // The line feed stays in the buffer, because an empty part may lack a second one.
        afterHeaders = true;
        state = State.CONTENT;
        BodyPart.Start start = headers.toStart();
        withheld = headers.hasEmptyFileName() ? start : null;
        headers = new PartHeaders();
        return withheld == null ? start : null;
      }
    }
    return null;
  }

  private @Nullable BodyPart readContent() {
    int match = findDelimiter();
    int start = afterHeaders ? position + 1 : position;
    int end = usesCrLf && match > start && buffer[match - 1] == '\r' ? match - 1 : match;
    if (state == State.PREAMBLE) {
      position = match;
    } else if (end > start) {
      BodyPart first = withheld;
      withheld = null;
      if (first != null) {
        return first;
      }
      position = end;
      afterHeaders = false;
      return new BodyPart.Data(ByteString.fromArrayUnsafe(buffer, start, end - start));
    }
    int lineEnd = endOfDelimiter(match);
    if (lineEnd == INCOMPLETE) {
      return null;
    }
    boolean endsPart = state == State.CONTENT && withheld == null;
    position = lineEnd;
    usesCrLf = buffer[lineEnd - 2] == '\r';
    state = buffer[lineEnd - 1] == '\n' ? State.HEADERS : State.EPILOGUE;
    if (state == State.HEADERS && ++parts > MAX_PARTS) {
      throw FormText.invalid("The form has more than " + MAX_PARTS + " parts.");
    }
    return endsPart ? BodyPart.End.PART : null;
  }

  /**
   * Returns the index of the first complete or possible delimiter, or else the end of the buffer.
   * The search is linear, because each comparison starts at a line feed and fails at the next one.
   */
  private int findDelimiter() {
    int last = delimiter.length - 1;
    int i = position;
    while (i < buffer.length && (!endsLine(i) || endOfDelimiter(i) == NO_DELIMITER)) {
      i += i + last < buffer.length ? shifts[buffer[i + last] & 0xff] : 1;
    }
    return i;
  }

  /**
   * Returns whether a line ends at an index. A bare LF is content in a part that began with CRLF. A
   * CR at the end of the input stays in the buffer, so the result does not depend on the chunks.
   */
  private boolean endsLine(int index) {
    return buffer[index] == '\n'
        && (!usesCrLf || (index == position ? afterHeaders : buffer[index - 1] == '\r'));
  }

  /**
   * Returns the index after the delimiter line or the closing delimiter that starts at an index.
   */
  private int endOfDelimiter(int start) {
    int i = start;
    for (byte expected : delimiter) {
      if (i == buffer.length) {
        return INCOMPLETE;
      }
      if (buffer[i++] != expected) {
        return NO_DELIMITER;
      }
    }
    int limit = Math.min(buffer.length, i + MAX_BOUNDARY);
    while (i < limit && (buffer[i] == ' ' || buffer[i] == '\t')) {
      i++;
    }
    if (i == buffer.length) {
      return INCOMPLETE;
    }
    if (buffer[i] != '-' && buffer[i] != '\r') {
      return buffer[i] == '\n' ? i + 1 : NO_DELIMITER;
    }
    if (i + 1 == buffer.length) {
      return INCOMPLETE;
    }
    return buffer[i + 1] == (buffer[i] == '-' ? '-' : '\n') ? i + 2 : NO_DELIMITER;
  }
}
