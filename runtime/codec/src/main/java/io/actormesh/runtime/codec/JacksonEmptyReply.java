package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;

/** Encodes an empty reply as null in CBOR and as an empty object in JSON. */
final class JacksonEmptyReply extends JacksonValue {
  private final Shape.Nothing shape;
  private final JacksonFormat format;

  JacksonEmptyReply(Shape.Nothing shape, JacksonFormat format) {
    this.shape = shape;
    this.format = format;
  }

  @Override
  void write(JsonGenerator out, Object value) throws IOException {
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
  Object read(JsonParser in) throws IOException {
    in.skipChildren();
    return shape.instance();
  }

  @Override
  boolean acceptsNull() {
    return true;
  }
}
