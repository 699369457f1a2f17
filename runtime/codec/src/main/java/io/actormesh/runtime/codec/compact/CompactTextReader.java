package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.SuppressForbidden;

/** Reads the strings of {@link CompactTextWriter}. */
final class CompactTextReader {

  private static final int MAX_RETAINED_CHARS = 32 * 1024;

  private final CompactInput in;
  private char[] retained = {};

  CompactTextReader(CompactInput in) {
    this.in = in;
  }

  String read() {
    long header = in.readUnsigned();
    if ((header & 1) == 0 && header >>> 1 <= CompactInput.CAPACITY) {
      int length = (int) (header >>> 1);
      return latin1(in.bytes, in.take(length), length);
    }
    int length = in.checkCount(header >>> 1, 1);
    return (header & 1) == 0 ? latin1(in.readBytes(length), 0, length) : readWide(length);
  }

  @SuppressWarnings("deprecation")
  @SuppressForbidden("the constructor with a charset is too large to be inlined")
  private static String latin1(byte[] bytes, int start, int length) {
    return new String(bytes, 0, start, length);
  }

  private String readWide(int length) {
    char[] chars = length <= retained.length ? retained : new char[length];
    if (length <= MAX_RETAINED_CHARS) {
      retained = chars;
    }
    for (int start = 0; start < length; start += CompactTextWriter.BLOCK_CHARS) {
      readBlock(chars, start, Math.min(CompactTextWriter.BLOCK_CHARS, length - start));
    }
    return new String(chars, 0, length);
  }

  private void readBlock(char[] chars, int start, int count) {
    byte[] bytes = in.bytes;
    int pairs = in.readByte();
    if (pairs == CompactTextWriter.DENSE) {
      CompactArrays.view(bytes, in.take(2 * count), 2 * count)
          .asCharBuffer()
          .get(chars, start, count);
      return;
    }
    int low = in.take(count + 2 * pairs);
    for (int i = 0; i < count; i++) {
      chars[start + i] = (char) (bytes[low + i] & 0xFF);
    }
    for (int pair = low + count; pair < low + count + 2 * pairs; pair += 2) {
      int index = bytes[pair] & 0xFF;
      if (index >= count) {
        throw CompactInput.malformed("invalid text");
      }
      chars[start + index] = (char) (bytes[pair + 1] << 8 | (bytes[low + index] & 0xFF));
    }
  }
}
