package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.SuppressForbidden;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Writes strings without transcoding them to UTF-8, which also preserves unpaired surrogates. A
 * string starts with a varint of twice its length, plus one if it is wide. A string of Latin-1
 * characters then has one byte per character. A wide string has blocks of {@value #BLOCK_CHARS}
 * characters, which start with one byte:
 *
 * <ul>
 *   <li>{@value #DENSE}: the characters follow as UTF-16.
 *   <li>Another number: the low byte of each character follows, and then that many pairs of a
 *       character's index and its high byte.
 * </ul>
 */
final class CompactTextWriter {

  static final int BLOCK_CHARS = 256;
  static final int DENSE = 255;

  /** The length from which the JDK's vectorized copies are faster than a loop. */
  private static final int MIN_BULK_CHARS = 48;

  private static final int SCAN_CHARS = 1024;

  private final CompactOutput out;
  private final char[] chars = new char[SCAN_CHARS];
  private final CharBuffer scanned = CharBuffer.wrap(chars);
  private final ByteBuffer narrowed = ByteBuffer.allocate(SCAN_CHARS);
  private final CharsetEncoder latin1 = StandardCharsets.ISO_8859_1.newEncoder();

  CompactTextWriter(CompactOutput out) {
    this.out = out;
  }

  void write(String text) {
    if (text.length() >= MIN_BULK_CHARS || !tryWriteShort(text)) {
      writeOther(text);
    }
  }

  private boolean tryWriteShort(String text) {
    int length = text.length();
    byte[] bytes = out.bytes;
    int start = out.reserve(1 + length) + 1;
    int bits = 0;
    for (int i = 0; i < length; i++) {
      char unit = text.charAt(i);
      bits |= unit;
      bytes[start + i] = (byte) unit;
    }
    if (bits > 0xFF) {
      return false;
    }
    bytes[start - 1] = (byte) (length << 1);
    out.position = start + length;
    return true;
  }

  private void writeOther(String text) {
    int length = text.length();
    boolean wide = length < MIN_BULK_CHARS || !isLatin1(text);
    out.writeUnsigned((long) length << 1 | (wide ? 1 : 0));
    out.expect(wide ? length + length / 8L : length);
    for (int start = 0, step = wide ? BLOCK_CHARS : SCAN_CHARS; start < length; start += step) {
      int count = Math.min(step, length - start);
      if (wide) {
        text.getChars(start, start + count, chars, 0);
        writeBlock(count);
      } else {
        writeLatin1(text, start, count);
      }
    }
  }

  private boolean isLatin1(String text) {
    for (int start = 0; start < text.length(); start += SCAN_CHARS) {
      int count = Math.min(SCAN_CHARS, text.length() - start);
      text.getChars(start, start + count, chars, 0);
      var unused = latin1.reset().encode(scanned.clear().limit(count), narrowed.clear(), true);
      if (scanned.hasRemaining()) {
        return false;
      }
    }
    return true;
  }

  @SuppressWarnings("deprecation")
  @SuppressForbidden("no other method copies Latin-1 characters to an existing array")
  private void writeLatin1(String text, int start, int count) {
    int index = out.reserve(count);
    text.getBytes(start, start + count, out.bytes, index);
    out.position = index + count;
  }

  private void writeBlock(int count) {
    byte[] bytes = out.bytes;
    int start = out.reserve(1 + 2 * count) + 1;
    int end = start + count;
    int max = start + 2 * count - 2;
    for (int i = 0; i < count; i++) {
      char unit = chars[i];
      bytes[start + i] = (byte) unit;
      if (unit > 0xFF) {
        if (end > max) {
          writeDense(start, count);
          return;
        }
        bytes[end] = (byte) i;
        bytes[end + 1] = (byte) (unit >>> 8);
        end += 2;
      }
    }
    bytes[start - 1] = (byte) ((end - start - count) / 2);
    out.position = end;
  }

  private void writeDense(int start, int count) {
    out.bytes[start - 1] = (byte) DENSE;
    CompactArrays.view(out.bytes, start, 2 * count).asCharBuffer().put(chars, 0, count);
    out.position = start + 2 * count;
  }
}
