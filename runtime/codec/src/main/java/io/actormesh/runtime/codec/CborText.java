package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Preserves a string with an unpaired surrogate, which {@code substring} can produce and a CBOR
 * text cannot contain. Such a string is written as tagged UTF-16 code units.
 */
final class CborText {
  private static final int CODE_UNITS_TAG = 7_355_026;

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

  static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))
          && Character.charCount(text.codePointAt(i++)) == 1) {
        return false;
      }
    }
    return true;
  }
}
