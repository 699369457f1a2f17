package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Preserves a string with an unpaired surrogate, which {@code substring} can produce and a CBOR
 * text cannot contain. Such a string is written as tagged UTF-16 code units.
 */
public final class CborText {
  private static final int CODE_UNITS_TAG = 7_355_026;
  private static final int BLOCK_CHARS = 128;

  private CborText() {}

  static void write(JsonGenerator out, String text) throws IOException {
    if (out instanceof CBORGenerator cbor && !isWellFormed(text)) {
      ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
      units.asCharBuffer().put(text);
      cbor.writeTag(CODE_UNITS_TAG);
      cbor.writeBinary(units.array());
    } else {
      out.writeString(text);
    }
  }

  static boolean isCodeUnits(JsonParser in) {
    return in.currentToken() == JsonToken.VALUE_EMBEDDED_OBJECT
        && in instanceof CBORParser cbor
        && cbor.getCurrentTag() == CODE_UNITS_TAG;
  }

  static String readCodeUnits(JsonParser in) throws IOException {
    return ByteBuffer.wrap(in.getBinaryValue()).asCharBuffer().toString();
  }

  /** Returns the text, unless CBOR would reject it as a map key or as a {@code char[]}. */
  public static String requirePlainText(String text) {
    if (!isWellFormed(text)) {
      throw FieldProblem.unwritable("text contains an unpaired surrogate");
    }
    return text;
  }

  public static boolean isWellFormed(String text) {
    int i = text.length() < BLOCK_CHARS ? 0 : firstSurrogate(text);
    for (; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))
          && Character.charCount(text.codePointAt(i++)) == 1) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the index of the first surrogate, or the length if there is none. Scanning an array is
   * several times faster than calling {@code charAt}, which checks the string's encoding each time.
   */
  private static int firstSurrogate(String text) {
    char[] block = new char[BLOCK_CHARS];
    for (int start = 0; start < text.length(); start += BLOCK_CHARS) {
      int count = Math.min(BLOCK_CHARS, text.length() - start);
      text.getChars(start, start + count, block, 0);
      for (int i = 0; i < count; i++) {
        if (Character.isSurrogate(block[i])) {
          return start + i;
        }
      }
    }
    return text.length();
  }
}
