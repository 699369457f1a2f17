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
    while (i <= json.length - Long.BYTES) {
      i = escaped ? i : addWords(words, i);
      int end = Math.min(json.length, i + Long.BYTES);
      addBytes(json, i, end);
      i = end;
    }
    addBytes(json, i, json.length);
    return bytes;
  }

  /**
   * Adds the words up to the next one with an escape, and returns its position. The loop writes no
   * field, and has no branch that depends on the order of the characters.
   */
  private int addWords(ByteBuffer words, int from) {
    long open = inString ? 1 : 0;
    long values = 0;
    long containers = 0;
    int i = from;
    for (; i <= words.limit() - Long.BYTES; i += Long.BYTES) {
      long word = words.getLong(i);
      if (find(word, '\\') != 0) {
        break;
      }
      // The product counts the quotes up to each byte, so its lowest bit is set inside a string.
      long quoted = (find(word, '"') * ONES) ^ -open;
      open = (quoted >>> 56) & 1;
      values += Long.bitCount(find(word, ',') & ~quoted);
      // The bit 0x20 is the only difference between the two opening brackets.
      containers += Long.bitCount(find(word | (0x20 * ONES), '{') & ~quoted);
    }
    inString = open != 0;
    bytes += BYTES_PER_VALUE * values + BYTES_PER_CONTAINER * containers;
    return i;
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
