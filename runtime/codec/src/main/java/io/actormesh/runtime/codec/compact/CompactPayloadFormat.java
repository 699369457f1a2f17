package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.jackson.CborPayloadFormat;
import io.actormesh.runtime.codec.value.PayloadFormat;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Function;

/**
 * The positional format. A value that exceeds the size limit in that format is written as CBOR,
 * which can be smaller, so every value that fits the limit between other nodes also fits here. The
 * first byte of a payload shows its format.
 */
final class CompactPayloadFormat implements PayloadFormat {
  private final CompactValues values;
  private final PayloadFormat cbor;

  CompactPayloadFormat(ReferenceText references) {
    this.values = new CompactValues(references);
    this.cbor = new CborPayloadFormat(references);
  }

  @Override
  public ElementCodec message(CompositeShape shape) {
    CompactRecord type = values.record(shape);
    return new Codec(type, type::readFields, cbor.message(shape));
  }

  @Override
  public ElementCodec value(Shape shape) {
    CompactValue type = values.of(shape);
    return new Codec(type, type::read, cbor.value(shape));
  }

  private record Codec(CompactValue type, Function<CompactInput, Object> reader, ElementCodec cbor)
      implements ElementCodec {
    @Override
    public ByteBuf encode(Object value, ByteBufAllocator allocator, int maxBytes) {
      try {
        return CompactOutput.encode(type, value, allocator, maxBytes);
      } catch (RuntimeException thrown) {
        FieldProblem problem = FieldProblem.whileWriting(thrown);
        if (problem.kind() != CodecException.Problem.TOO_LARGE) {
          throw problem.toCodecException();
        }
        return cbor.encode(value, allocator, maxBytes);
      }
    }

    @Override
    public Object decode(ByteBuf payload) {
      if (!CompactCodec.isPositional(payload)) {
        return cbor.decode(payload);
      }
      try {
        return CompactInput.decode(payload, reader);
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).toCodecException();
      }
    }
  }
}
