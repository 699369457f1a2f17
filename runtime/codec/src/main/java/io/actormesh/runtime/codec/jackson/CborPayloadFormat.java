package io.actormesh.runtime.codec.jackson;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.PayloadFormat;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;

/** The CBOR format. */
public final class CborPayloadFormat implements PayloadFormat {
  private final JacksonValues values;

  public CborPayloadFormat(ReferenceText references) {
    this.values = new JacksonValues(JacksonFormat.WIRE, references);
  }

  @Override
  public ElementCodec message(CompositeShape shape) {
    JacksonRecord type = values.record(shape);
    return new Codec(type, type::readFields);
  }

  @Override
  public ElementCodec value(Shape shape) {
    JacksonValue type = values.of(shape);
    return new Codec(type, type::read);
  }

  private record Codec(JacksonValue type, CborThreadBuffers.Reader<Object> reader)
      implements ElementCodec {
    @Override
    public ByteBuf encode(Object value, ByteBufAllocator allocator, int maxBytes) {
      try {
        return CborThreadBuffers.write(type, value, allocator, maxBytes);
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).toCodecException();
      }
    }

    @Override
    public Object decode(ByteBuf payload) {
      try {
        return CborThreadBuffers.read(payload, reader);
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).toCodecException();
      }
    }
  }
}
