package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.jackson.JacksonArray;
import io.actormesh.runtime.codec.jackson.JacksonScalars;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.util.Set;

/** Reads a number, a Boolean or a time also from another JSON token that denotes it exactly. */
final class LenientScalar extends JacksonValue {
  private static final Set<String> DECIMALS = Set.of("float", "double", "big-decimal");

  private final Shape.Scalar scalar;
  private final JacksonValue strict;
  private final MapKeyText text;

  private LenientScalar(Shape.Scalar scalar, JacksonValue strict) {
    this.scalar = scalar;
    this.strict = strict;
    this.text = JsonText.parser(scalar, true).orElseThrow();
  }

  static JacksonValue of(Shape.Scalar scalar) {
    Class<?> element = scalar.rawType().getComponentType();
    if (element != null && element != byte.class && element != char.class) {
      return new JacksonArray(element, of(new Shape.Scalar(element, element.getName())));
    }
    JacksonValue strict = JacksonScalars.of(scalar, JacksonFormat.JSON);
    boolean converts =
        scalar.name().equals("boolean")
            || DECIMALS.contains(scalar.name())
            || LenientText.isInteger(scalar)
            || LenientText.isTime(scalar);
    return converts ? new LenientScalar(scalar, strict) : strict;
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    strict.write(out, value);
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    JsonToken token = in.currentToken();
    boolean converted =
        token == JsonToken.VALUE_STRING
            || (token == JsonToken.VALUE_NUMBER_FLOAT && LenientText.isInteger(scalar))
            || (token == JsonToken.VALUE_NUMBER_INT && scalar.name().equals("boolean"));
    return converted ? JsonText.requireFinite(text.read(in.getText())) : strict.read(in);
  }
}
