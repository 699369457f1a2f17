package io.actormesh.runtime.ingress.stream;

import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Splits a byte stream into lines. A line ends with LF or CRLF, or at the end of the input. Buffers
 * at most one chunk and one partial line. Thread-safe, so that a memory budget can clear it from
 * another thread.
 */
final class LineSplitter {

  private static final byte[] EMPTY = {};

  private final int limit;
  private final PagedBuffer partialLine = new PagedBuffer();
  private byte[] chunk = EMPTY;
  private int position;
  private long lineNumber;

  LineSplitter(int limit) {
    this.limit = limit;
  }

  /** Thrown when a line exceeds the maximum length. */
  static final class TooLongException extends Exception {

    private static final long serialVersionUID = 1;

    TooLongException() {
      super("line too long", null, false, false);
    }
  }

  /** Adds the next chunk. All lines of the previous chunk must have been consumed. */
  synchronized void add(ByteString bytes) {
    chunk = bytes.toArrayUnsafe();
    position = 0;
  }

  /** Returns the next line without its terminator, or null if another chunk is needed. */
  synchronized byte @Nullable [] next() throws TooLongException {
    for (int i = position; i < chunk.length; i++) {
      if (chunk[i] == '\n') {
        appendUpTo(i);
        position = i + 1;
        return finishLine();
      }
    }
    appendUpTo(chunk.length);
    chunk = EMPTY;
    position = 0;
    return null;
  }

  /** Discards the buffered input and frees its memory. */
  synchronized void clear() {
    partialLine.clear();
    chunk = EMPTY;
    position = 0;
  }

  /** Returns the size of the buffers, including the copy that completes the partial line. */
  synchronized long bufferedBytes() {
    return chunk.length + 2L * partialLine.size();
  }

  /**
   * Returns the unterminated last line at the end of the input, or null if there is no such line.
   */
  synchronized byte @Nullable [] last() throws TooLongException {
    return partialLine.size() == 0 ? null : finishLine();
  }

  /**
   * Returns the 1-based number of the line that was most recently returned or rejected as too long.
   */
  synchronized long lineNumber() {
    return lineNumber;
  }

  private void appendUpTo(int end) throws TooLongException {
    // Allow one extra byte for a trailing CR, which is not part of the line.
    if (partialLine.size() + (long) (end - position) > limit + 1L) {
      lineNumber++;
      throw new TooLongException();
    }
    partialLine.append(chunk, position, end);
  }

  private byte[] finishLine() throws TooLongException {
    lineNumber++;
    byte[] line = partialLine.take();
    boolean endsWithCr = line.length > 0 && line[line.length - 1] == '\r';
    byte[] content = endsWithCr ? java.util.Arrays.copyOf(line, line.length - 1) : line;
    if (content.length > limit) {
      throw new TooLongException();
    }
    return content;
  }
}
