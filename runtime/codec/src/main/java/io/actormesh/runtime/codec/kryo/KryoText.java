package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import java.nio.charset.StandardCharsets;

/**
 * Encodes a string as a varint byte count followed by one to three bytes per UTF-16 code unit,
 * which preserves unpaired surrogates. Kryo's built-in string encoding is not used because it
 * allocates a buffer from the untrusted length field without validating it.
 */
final class KryoText {
  private static final int ONE_BYTE = 0x80;
  private static final int TWO_BYTES = 0x800;

  private KryoText() {}

  static void write(Output out, String text) {
    int bytes = encodedLength(text);
    out.writeVarInt(bytes, true);
    if (bytes == text.length()) {
      out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
      return;
    }
    for (int i = 0; i < text.length(); i++) {
      writeUnit(out, text.charAt(i));
    }
  }

  static String read(Input in) {
    int length = KryoBounds.readCount(in, 1);
    byte[] bytes = in.getBuffer();
    int start = in.position();
    int end = start + length;
    in.setPosition(end);
    for (int i = start; i < end; i++) {
      if (bytes[i] < 0) {
        return decode(bytes, start, end);
      }
    }
    return new String(bytes, start, length, StandardCharsets.ISO_8859_1);
  }

  private static int encodedLength(String text) {
    int bytes = text.length();
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (unit >= ONE_BYTE) {
        bytes = Math.addExact(bytes, unit < TWO_BYTES ? 1 : 2);
      }
    }
    return bytes;
  }

  private static void writeUnit(Output out, char unit) {
    if (unit < ONE_BYTE) {
      out.writeByte(unit);
    } else if (unit < TWO_BYTES) {
      out.writeByte(0xC0 | (unit >> 6));
      out.writeByte(0x80 | (unit & 0x3F));
    } else {
      out.writeByte(0xE0 | (unit >> 12));
      out.writeByte(0x80 | ((unit >> 6) & 0x3F));
      out.writeByte(0x80 | (unit & 0x3F));
    }
  }

  private static String decode(byte[] bytes, int start, int end) {
    char[] units = new char[end - start];
    int length = 0;
    int position = start;
    while (position < end) {
      int first = bytes[position];
      int continuationBytes =
          first >= 0 ? 0 : (first & 0xE0) == 0xC0 ? 1 : (first & 0xF0) == 0xE0 ? 2 : -1;
      if (continuationBytes < 0 || position + continuationBytes >= end) {
        throw FieldProblem.unreadable("malformed text");
      }
      int unit = continuationBytes == 0 ? first : first & (continuationBytes == 1 ? 0x1F : 0x0F);
      for (int i = 1; i <= continuationBytes; i++) {
        unit = (unit << 6) | continuation(bytes[position + i]);
      }
      units[length++] = (char) unit;
      position += 1 + continuationBytes;
    }
    return new String(units, 0, length);
  }

  private static int continuation(byte value) {
    if ((value & 0xC0) != 0x80) {
      throw FieldProblem.unreadable("malformed text");
    }
    return value & 0x3F;
  }
}
