package io.actormesh.runtime.codec.kryo;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.PayloadBytes;
import io.actormesh.runtime.codec.value.PayloadFormat;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/** The Kryo format. */
final class KryoPayloadFormat implements PayloadFormat {
  private final KryoValues values;

  KryoPayloadFormat(ReferenceText references) {
    this.values = new KryoValues(references);
  }

  @Override
  public ElementCodec message(CompositeShape shape) {
    KryoRecord type = values.record(shape);
    return new Codec(type, type::readFields);
  }

  @Override
  public ElementCodec value(Shape shape) {
    KryoValue type = values.of(shape);
    return new Codec(type, (kryo, in) -> KryoCalls.read(kryo, in, type));
  }

  private record Codec(KryoValue type, KryoThreadBuffers.Reader<Object> reader)
      implements ElementCodec {
    @Override
    public ByteBuf encode(Object value, ByteBufAllocator allocator, int maxBytes) {
      try {
        return KryoThreadBuffers.write(type, value, allocator, maxBytes);
      } catch (RuntimeException thrown) {
        throw KryoCalls.whileWriting(thrown).toCodecException();
      }
    }

    @Override
    public Object decode(ByteBuf payload) {
      try {
        return PayloadBytes.read(
            payload,
            (bytes, offset, length) -> KryoThreadBuffers.read(bytes, offset, length, reader));
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).toCodecException();
      }
    }
  }
}
