package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Encodes the messages and replies of one operation with Kryo. */
final class KryoOperationCodec<C> implements OperationCodec<C> {
  private final Operation<C> operation;
  private final KryoRecord message;
  private final ElementCodec reply;
  private final ElementCodec replyElements;
  private final ElementCodec argumentElements;

  KryoOperationCodec(Operation<C> operation, ReferenceText references) {
    KryoValues values = new KryoValues(references);
    this.operation = operation;
    this.message = values.record(operation.message());
    this.reply =
        of(
            values,
            operation.reply(),
            "the operation has no single reply because it is one-way or replies with a stream");
    this.replyElements =
        of(values, operation.replyElement(), "the operation does not reply with a stream");
    this.argumentElements =
        of(values, operation.argumentElement(), "the operation has no streamed argument");
  }

  @Override
  public ByteBuf encodeRequest(C request, ByteBufAllocator allocator, int maxBytes) {
    return encode(message, request, allocator, maxBytes);
  }

  @Override
  public ByteBuf encodeReply(Object value, ByteBufAllocator allocator, int maxBytes) {
    return reply.encode(value, allocator, maxBytes);
  }

  @Override
  public C decodeRequest(
      ByteBuf payload, @Nullable ActorRef<?> replyTo, @Nullable Source<?, NotUsed> argument) {
    @Nullable Object[] fields = decode(payload, message::readFields);
    return MessageFactory.message(operation, fields, replyTo, argument);
  }

  @Override
  public Object decodeReply(ByteBuf payload) {
    return reply.decode(payload);
  }

  @Override
  public ElementCodec replyElements() {
    return replyElements;
  }

  @Override
  public ElementCodec argumentElements() {
    return argumentElements;
  }

  private static ElementCodec of(
      KryoValues values, Optional<Shape> shape, String unsupportedReason) {
    return shape
        .<ElementCodec>map(present -> new TopLevelCodec(values.of(present)))
        .orElseGet(() -> new Unsupported(unsupportedReason));
  }

  private static ByteBuf encode(
      KryoValue type, Object value, ByteBufAllocator allocator, int maxBytes) {
    try {
      return KryoThreadBuffers.write(type, value, allocator, maxBytes);
    } catch (RuntimeException thrown) {
      throw KryoCalls.whileWriting(thrown).toCodecException();
    }
  }

  private static <T> T decode(ByteBuf payload, KryoThreadBuffers.Reader<T> reader) {
    try {
      return PayloadBytes.read(
          payload,
          (bytes, offset, length) -> KryoThreadBuffers.read(bytes, offset, length, reader));
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).toCodecException();
    }
  }

  /** The codec of a top-level value, which is a reply or a stream element. */
  private record TopLevelCodec(KryoValue type) implements ElementCodec {
    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      return KryoOperationCodec.encode(type, element, allocator, maxBytes);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      return KryoOperationCodec.decode(bytes, (kryo, in) -> KryoCalls.read(kryo, in, type));
    }
  }

  /**
   * A placeholder that always fails, used for a reply or stream that the operation does not have.
   */
  private record Unsupported(String reason) implements ElementCodec {
    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      throw FieldProblem.unwritable(reason).toCodecException();
    }

    @Override
    public Object decode(ByteBuf bytes) {
      throw FieldProblem.unreadable(reason).toCodecException();
    }
  }
}
