package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Encodes the messages and replies of one operation as CBOR. */
final class CborOperationCodec<C> implements OperationCodec<C> {
  private static final String NO_REPLY =
      "the operation has no single reply because it is one-way or replies with a stream";

  private final Operation<C> operation;
  private final JacksonRecord message;
  private final JacksonValue reply;
  private final ElementCodec replyElements;
  private final ElementCodec argumentElements;

  CborOperationCodec(Operation<C> operation, ReferenceText references) {
    JacksonValues values = new JacksonValues(JacksonFormat.WIRE, references);
    this.operation = operation;
    this.message = values.record(operation.message());
    this.reply = operation.reply().map(values::of).orElseGet(() -> new Unsupported(NO_REPLY));
    this.replyElements =
        elements(values, operation.replyElement(), "the operation does not reply with a stream");
    this.argumentElements =
        elements(values, operation.argumentElement(), "the operation has no streamed argument");
  }

  @Override
  public ByteBuf encodeRequest(C request, ByteBufAllocator allocator, int maxBytes) {
    return encode(message, request, allocator, maxBytes);
  }

  @Override
  public ByteBuf encodeReply(Object value, ByteBufAllocator allocator, int maxBytes) {
    return encode(reply, value, allocator, maxBytes);
  }

  @Override
  public C decodeRequest(
      ByteBuf payload, @Nullable ActorRef<?> replyTo, @Nullable Source<?, NotUsed> argument) {
    @Nullable Object[] fields = decode(payload, message::readFields);
    return MessageFactory.message(operation, fields, replyTo, argument);
  }

  @Override
  public Object decodeReply(ByteBuf payload) {
    return decode(payload, reply::read);
  }

  @Override
  public ElementCodec replyElements() {
    return replyElements;
  }

  @Override
  public ElementCodec argumentElements() {
    return argumentElements;
  }

  private ElementCodec elements(
      JacksonValues values, Optional<Shape> element, String unsupportedReason) {
    return new Elements(
        element.map(values::of).orElseGet(() -> new Unsupported(unsupportedReason)));
  }

  private static ByteBuf encode(
      JacksonValue type, Object value, ByteBufAllocator allocator, int maxBytes) {
    try {
      return CborThreadBuffers.write(type, value, allocator, maxBytes);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).toCodecException();
    }
  }

  private static <T> T decode(ByteBuf payload, CborThreadBuffers.Reader<T> reader) {
    try {
      return CborThreadBuffers.read(payload, reader);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).toCodecException();
    }
  }

  private static final class Elements implements ElementCodec {
    private final JacksonValue type;

    Elements(JacksonValue type) {
      this.type = type;
    }

    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      return CborOperationCodec.encode(type, element, allocator, maxBytes);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      return CborOperationCodec.decode(bytes, type::read);
    }
  }

  /**
   * A placeholder that always fails, used for a reply or stream that the operation does not have.
   */
  private static final class Unsupported extends JacksonValue {
    private final String reason;

    Unsupported(String reason) {
      this.reason = reason;
    }

    @Override
    void write(JsonGenerator out, Object value) {
      throw FieldProblem.unwritable(reason);
    }

    @Override
    Object read(JsonParser in) {
      throw FieldProblem.unreadable(reason);
    }
  }
}
