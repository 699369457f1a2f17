package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.value.ScalarText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** A strict JSON parser (RFC 8259) with bounds on depth and size. */
final class StrictJson {
  private static final int MAX_NESTING = 100;
  private static final int MAX_NAME_LENGTH = 8192;

  static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_NESTING)
                  .maxNumberLength(ScalarText.MAX_NUMBER_LENGTH)
                  .maxNameLength(MAX_NAME_LENGTH)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(CborCodec.MAX_NESTING).build())
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
          .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
          .build();

  private StrictJson() {}

  /**
   * Creates a parser after decoding the input strictly as UTF-8. Jackson's byte parser would
   * auto-detect the encoding and accept overlong sequences.
   */
  static JsonParser parser(byte[] json) throws IOException {
    CharBuffer text = decodeUtf8(json);
    return FACTORY.createParser(text.array(), text.arrayOffset(), text.remaining());
  }

  private static CharBuffer decodeUtf8(byte[] json) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(json));
    } catch (CharacterCodingException invalid) {
      throw FieldProblem.unreadable("not valid UTF-8");
    }
  }
}
