package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;

/** Encodes an empty reply as null in CBOR and as an empty object in JSON. */
public final class JacksonEmptyReply extends JacksonValue {
  private final Shape.Nothing shape;
  private final JacksonFormat format;

  public JacksonEmptyReply(Shape.Nothing shape, JacksonFormat format) {
    this.shape = shape;
    this.format = format;
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    if (!shape.rawType().isInstance(value)) {
      throw FieldProblem.unwritable("expected " + shape.rawType().getSimpleName());
    }
    if (format != JacksonFormat.JSON) {
      out.writeNull();
    } else {
      out.writeStartObject();
      out.writeEndObject();
    }
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    in.skipChildren();
    return shape.instance();
  }

  @Override
  public boolean acceptsNull() {
    return true;
  }
}
