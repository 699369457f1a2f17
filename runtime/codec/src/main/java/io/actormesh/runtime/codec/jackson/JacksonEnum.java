package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;

/** Encodes enums by the names of their constants. */
public final class JacksonEnum extends JacksonValue {
  private final Shape.Constants shape;
  private final MapKeyText names;

  public JacksonEnum(Shape.Constants shape, JacksonFormat format) {
    this.shape = shape;
    this.names = MapKeyText.of(shape, format);
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    out.writeString(((Enum<?>) shape.rawType().cast(value)).name());
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    if (in.currentToken() != JsonToken.VALUE_STRING) {
      throw unexpected(in, Expected.constant(shape));
    }
    return names.read(in.getText());
  }
}
