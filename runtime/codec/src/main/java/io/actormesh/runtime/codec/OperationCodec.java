package io.actormesh.runtime.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the messages and replies of one operation. Instances are thread-safe and are
 * created once per operation and codec. The reply ref and the streamed argument are never encoded;
 * the caller supplies them when decoding.
 *
 * @param <C> the message type of the service
 */
public interface OperationCodec<C> {

  /**
   * Encodes a message without its reply ref.
   *
   * @return a buffer that the caller must release
   * @throws CodecException if a value cannot be encoded or the result exceeds {@code maxBytes}
   */
  ByteBuf encodeRequest(C message, ByteBufAllocator allocator, int maxBytes);

  /**
   * Decodes a message, starting at the buffer's reader index. Does not release the buffer.
   *
   * @param replyTo the reply ref of the message, or null for a one-way operation
   * @throws CodecException if the bytes are not a valid message; the exception names the field
   */
  default C decodeRequest(ByteBuf payload, @Nullable ActorRef<?> replyTo) {
    return decodeRequest(payload, replyTo, null);
  }

  /**
   * Decodes a message that may have a streamed argument.
   *
   * @param replyTo the reply ref of the message, or null for a one-way operation
   * @param argument the streamed argument, or null if the operation has none
   * @throws CodecException if the bytes are not a valid message; the exception names the field
   */
  C decodeRequest(
      ByteBuf payload, @Nullable ActorRef<?> replyTo, @Nullable Source<?, NotUsed> argument);

  /** Encodes a reply value. For a {@code StatusReply}, pass the wrapped value. */
  ByteBuf encodeReply(Object reply, ByteBufAllocator allocator, int maxBytes);

  /** Decodes a reply value. Does not release the buffer. */
  Object decodeReply(ByteBuf payload);

  /**
   * Returns the codec for the elements of a streamed reply. The codec rejects every element if the
   * operation does not reply with a stream.
   */
  ElementCodec replyElements();

  /**
   * Returns the codec for the elements of a streamed argument. The codec rejects every element if
   * the operation has no streamed argument.
   */
  ElementCodec argumentElements();
}
