package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages, replies and stream elements of one operation in a {@link PayloadFormat}.
 */
public final class FormatOperationCodec<C> implements OperationCodec<C> {
  private static final String NO_REPLY =
      "the operation has no single reply because it is one-way or replies with a stream";

  private final Operation<C> operation;
  private final ElementCodec message;
  private final ElementCodec reply;
  private final ElementCodec replyElements;
  private final ElementCodec argumentElements;

  public FormatOperationCodec(Operation<C> operation, PayloadFormat format) {
    this.operation = operation;
    this.message = format.message(operation.message());
    this.reply = codec(format, operation.reply(), NO_REPLY);
    this.replyElements =
        codec(format, operation.replyElement(), "the operation does not reply with a stream");
    this.argumentElements =
        codec(format, operation.argumentElement(), "the operation has no streamed argument");
  }

  private static ElementCodec codec(
      PayloadFormat format, Optional<Shape> shape, String unsupportedReason) {
    return shape.map(format::value).orElseGet(() -> new Unsupported(unsupportedReason));
  }

  @Override
  public ByteBuf encodeRequest(C request, ByteBufAllocator allocator, int maxBytes) {
    return message.encode(request, allocator, maxBytes);
  }

  @Override
  public C decodeRequest(
      ByteBuf payload, @Nullable ActorRef<?> replyTo, @Nullable Source<?, NotUsed> argument) {
    @Nullable Object[] fields = (@Nullable Object[]) message.decode(payload);
    return MessageFactory.message(operation, fields, replyTo, argument);
  }

  @Override
  public ByteBuf encodeReply(Object value, ByteBufAllocator allocator, int maxBytes) {
    return reply.encode(value, allocator, maxBytes);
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
