package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.util.Set;
import java.util.function.Function;

/** A floating-point number in a reply, which has NaN and the infinities as strings. */
final class JsonReplyFloat extends JacksonValue {
  private static final Set<String> NON_FINITE = Set.of("NaN", "Infinity", "-Infinity");

  private final JacksonValue finite;
  private final Function<String, Object> parser;

  private JsonReplyFloat(JacksonValue finite, Function<String, Object> parser) {
    this.finite = finite;
    this.parser = parser;
  }

  /** Returns the codec of a scalar in a reply. That of any other scalar is unchanged. */
  static JacksonValue of(Shape.Scalar scalar, JacksonValue codec) {
    return switch (scalar.name()) {
      case "float" -> new JsonReplyFloat(codec, Float::valueOf);
      case "double" -> new JsonReplyFloat(codec, Double::valueOf);
      default -> codec;
    };
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    finite.write(out, value);
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    return in.currentToken() == JsonToken.VALUE_STRING && NON_FINITE.contains(in.getText())
        ? parser.apply(in.getText())
        : finite.read(in);
  }
}
