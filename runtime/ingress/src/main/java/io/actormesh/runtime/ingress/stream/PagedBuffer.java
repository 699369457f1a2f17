package io.actormesh.runtime.ingress.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A byte buffer that grows in pages of 16 KiB. A single array that doubles would need three times
 * its content while it grows, and G1 rounds large arrays up to whole regions, so a memory budget
 * would underestimate it. Not thread-safe.
 */
final class PagedBuffer {

  private static final int PAGE_BYTES = 16 * 1024;
  private static final int MAX_REUSED_BYTES = 4096;
  private static final byte[] EMPTY = {};

  private final List<byte[]> fullPages = new ArrayList<>();
  private byte[] page = EMPTY;
  private int filled;

  int size() {
    return fullPages.size() * PAGE_BYTES + filled;
  }

  /** Appends the bytes from index {@code from}, inclusive, to index {@code to}, exclusive. */
  void append(byte[] source, int from, int to) {
    for (int next = from; next < to; ) {
      if (filled == PAGE_BYTES) {
        fullPages.add(page);
        page = EMPTY;
        filled = 0;
      }
      int count = Math.min(to - next, PAGE_BYTES - filled);
      if (filled + count > page.length) {
        page = Arrays.copyOf(page, Math.min(PAGE_BYTES, 2 * (filled + count)));
      }
      System.arraycopy(source, next, page, filled, count);
      filled += count;
      next += count;
    }
  }

  /** Returns the content and empties the buffer. */
  byte[] take() {
    byte[] content = new byte[size()];
    int offset = 0;
    for (byte[] full : fullPages) {
      System.arraycopy(full, 0, content, offset, PAGE_BYTES);
      offset += PAGE_BYTES;
    }
    System.arraycopy(page, 0, content, offset, filled);
    clear();
    return content;
  }

  /** Empties the buffer. It keeps at most 4 KiB for reuse. */
  void clear() {
    fullPages.clear();
    filled = 0;
    if (page.length > MAX_REUSED_BYTES) {
      page = EMPTY;
    }
  }
}
