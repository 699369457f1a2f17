package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborText;
import io.actormesh.runtime.codec.jackson.JacksonScalars;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.JsonForm;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Encodes a converted value whose JSON a library defines. The limits of the parser still apply. */
final class JsonEmbedded extends JacksonValue {

  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private final JsonForm form;
  private final boolean untyped;

  /** Whether a decimal that exceeds a {@code double} becomes a {@code BigDecimal}. */
  private final boolean exact;

  private final boolean readsReplies;

  JsonEmbedded(CompositeShape shape, boolean readsReplies) {
    this.exact =
        shape.rawType() == Object.class || JsonNode.class.isAssignableFrom(shape.rawType());
    this.readsReplies = readsReplies;
    this.form = shape.jsonForm().orElseThrow();
    this.untyped = shape.rawType() == Object.class;
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    out.writeRawValue(escapeUnpairedSurrogates(form.write(value)));
  }

  /** Escapes the characters that UTF-8 cannot encode. They occur only within JSON strings. */
  private static String escapeUnpairedSurrogates(String json) {
    return CborText.isWellFormed(json)
        ? json
        : UNPAIRED_SURROGATE
            .matcher(json)
            .replaceAll(found -> "\\\\u" + HEX.toHexDigits(found.group().charAt(0)));
  }

  @Override
  @SuppressWarnings("NullAway") // An untyped value can be null.
  public Object read(JsonParser in) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = StrictJson.FACTORY.createGenerator(text)) {
      out.enable(JsonGenerator.Feature.STRICT_DUPLICATE_DETECTION);
      copy(in, out);
    }
    Object value = form.read(text.toString());
    if (value == null && !untyped) {
      throw FieldProblem.unreadable("must not be null");
    }
    return value;
  }

  private void copy(JsonParser in, JsonGenerator out) throws IOException {
    int depth = 0;
    do {
      JsonToken token = in.currentToken();
      if (token == JsonToken.VALUE_NUMBER_FLOAT) {
        // Expanding a huge exponent would take the library minutes.
        if (Math.abs((long) in.getDecimalValue().scale()) > 10_000
            || !(exact || Double.isFinite(in.getDoubleValue()))) {
          throw FieldProblem.unreadable("a number is out of range");
        }
        out.writeNumber(in.getText());
      } else {
        if (!readsReplies && (token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME)) {
          JacksonScalars.requireWellFormed(in.getText());
        }
        out.copyCurrentEvent(in);
      }
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
    } while (depth > 0 && in.nextToken() != null);
  }
}
