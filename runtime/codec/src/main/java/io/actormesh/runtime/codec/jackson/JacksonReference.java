package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorRef;

/** Encodes an actor reference as text. */
public final class JacksonReference extends JacksonValue {

  private final Shape.Reference shape;
  private final ReferenceText references;
  private final JacksonFormat format;

  public JacksonReference(Shape.Reference shape, ReferenceText references, JacksonFormat format) {
    this.shape = shape;
    this.references = references;
    this.format = format;
    references.prepare(shape);
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    ActorRef<?> reference = (ActorRef<?>) value;
    // Only diagnostics, such as taps, write a reference as JSON.
    out.writeString(
        format == JacksonFormat.JSON
            ? reference.path().toString()
            : references.write(shape, reference));
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    expect(in, JsonToken.VALUE_STRING, "an actor reference");
    return references.read(shape, in.getText());
  }
}
