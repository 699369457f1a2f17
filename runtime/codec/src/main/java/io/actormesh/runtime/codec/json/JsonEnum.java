package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.JacksonScalars;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.mapping.EnumMapping;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Encodes an enum in JSON, map keys and parameters, as described by its {@link EnumMapping}. */
final class JsonEnum extends JacksonValue implements MapKeyText {
  private final Class<?> type;
  private final EnumMapping mapping;
  private final JacksonValue scalar;
  private final @Nullable Conversion creator;

  /** Whether the values or the creator's parameter are numbers or booleans. */
  private final boolean acceptsLiterals;

  JsonEnum(Shape.Constants shape) {
    this.type = shape.rawType();
    this.mapping = EnumMapping.of(shape);
    this.scalar = JacksonScalars.of(mapping.shape(), JacksonFormat.JSON);
    this.creator = mapping.creator().orElse(null);
    this.acceptsLiterals =
        mapping.shape().rawType() != String.class
            || (creator != null && creator.shape().rawType() != String.class);
  }

  @Override
  public void write(JsonGenerator out, Object constant) throws IOException {
    scalar.write(out, mapping.valueOf((Enum<?>) type.cast(constant)));
  }

  @Override
  public String text(Object constant) {
    return mapping.valueOf((Enum<?>) type.cast(constant)).toString();
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    JsonToken token = in.currentToken();
    boolean literal = token != null && (token.isNumeric() || token.isBoolean());
    if (token != JsonToken.VALUE_STRING && !(literal && acceptsLiterals)) {
      throw unexpected(in, expected());
    }
    return read(in.getText());
  }

  @Override
  public Object read(String text) {
    Object constant = mapping.find(text);
    if (constant == null) {
      constant = create(text);
    }
    if (constant == null) {
      throw FieldProblem.unreadable(
          "expected " + expected() + ", found " + FieldProblem.quote(text));
    }
    return constant;
  }

  private @Nullable Object create(String text) {
    try {
      return creator == null
          ? null
          : creator.function().apply(MapKeyText.of(creator.shape()).read(text));
    } catch (RuntimeException rejected) {
      return null;
    }
  }

  /** Describes the valid values, for example {@code one of [red, green]}. */
  String expected() {
    return "one of [" + Expected.names(mapping.texts()) + "]";
  }
}
