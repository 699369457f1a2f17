package io.actormesh.runtime.ingress.request;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * An estimate of the heap size of the values in a JSON document, excluding their text. A decoded
 * list of short values is more than ten times as large as its text. Not thread-safe.
 */
final class JsonValueSize {

  /** The worst-case heap size of a value: an object header, a reference and a short string. */
  private static final int BYTES_PER_VALUE = 48;

  /** The worst-case heap size of a small array or object: a hash set or map with its table. */
  private static final int BYTES_PER_CONTAINER = 192;

  /** The lowest bit of each byte of a word. */
  private static final long ONES = 0x0101010101010101L;

  private long bytes;
  private boolean inString;
  private boolean escaped;

  /** Adds the next piece of the document, and returns the estimate for all pieces. */
  long add(byte[] json) {
    // A VarHandle would be many times slower until the optimizing compiler has run.
    ByteBuffer words = ByteBuffer.wrap(json).order(ByteOrder.LITTLE_ENDIAN);
    int i = 0;
    for (; i <= json.length - Long.BYTES; i += Long.BYTES) {
      long word = words.getLong(i);
      if (escaped || find(word, '\\') != 0) {
        addBytes(json, i, i + Long.BYTES);
      } else {
        addWord(word);
      }
    }
    addBytes(json, i, json.length);
    return bytes;
  }

  /** Adds eight bytes without an escape. It has no branch that depends on their order. */
  private void addWord(long word) {
    // The product counts the quotes up to each byte, so its lowest bit is set inside a string.
    long quoted = (find(word, '"') + (inString ? 1 : 0)) * ONES;
    inString = ((quoted >>> 56) & 1) != 0;
    // The bit 0x20 is the only difference between the two opening brackets.
    bytes +=
        (long) BYTES_PER_VALUE * Long.bitCount(find(word, ',') & ~quoted)
            + (long) BYTES_PER_CONTAINER * Long.bitCount(find(word | (0x20 * ONES), '{') & ~quoted);
  }

  /** Returns a word with 1 in each byte that equals the character, and 0 in the others. */
  private static long find(long word, char c) {
    long different = word ^ (c * ONES);
    long nonZero = ((different & (0x7f * ONES)) + 0x7f * ONES) | different;
    return (~nonZero >>> 7) & ONES;
  }

  private void addBytes(byte[] json, int from, int to) {
    for (int i = from; i < to; i++) {
      byte b = json[i];
      if (escaped) {
        escaped = false;
      } else if (b == '"') {
        inString = !inString;
      } else if (inString) {
        escaped = b == '\\';
      } else if (b == ',') {
        bytes += BYTES_PER_VALUE;
      } else if (b == '{' || b == '[') {
        bytes += BYTES_PER_CONTAINER;
      }
    }
  }
}
