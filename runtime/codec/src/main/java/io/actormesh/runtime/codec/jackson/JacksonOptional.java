package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Optional;

/**
 * Encodes optionals, writing null for an empty optional. In a record component of type {@code
 * Optional<Optional<T>>}, an explicit null is distinct from an absent field. If the field is
 * absent, the outer optional is empty and this decoder is not called.
 */
public final class JacksonOptional extends JacksonValue {
  private final JacksonValue value;

  public JacksonOptional(JacksonValue value) {
    this.value = value;
  }

  @Override
  public void write(JsonGenerator out, Object optional) throws IOException {
    Optional<?> maybe = (Optional<?>) optional;
    if (maybe.isPresent()) {
      value.write(out, maybe.get());
    } else {
      out.writeNull();
    }
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    return in.currentToken() == JsonToken.VALUE_NULL && !value.acceptsNull()
        ? Optional.empty()
        : Optional.of(value.read(in));
  }

  @Override
  public boolean acceptsNull() {
    return true;
  }
}
