package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Operation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Helpers that encode values to bytes and decode them again. All pooled buffers are released. */
public final class Wire {
  public static final ByteBufAllocator ALLOCATOR = PooledByteBufAllocator.DEFAULT;
  public static final int MAX_BYTES = 1 << 20;

  private Wire() {}

  public static <C> byte[] request(PayloadCodec codec, Operation<C> operation, C message) {
    return toBytesAndRelease(codec.of(operation).encodeRequest(message, ALLOCATOR, MAX_BYTES));
  }

  public static <C> C request(
      PayloadCodec codec, Operation<C> operation, byte[] bytes, @Nullable ActorRef<?> replyTo) {
    ByteBuf direct = ALLOCATOR.directBuffer().writeBytes(bytes);
    try {
      return codec.of(operation).decodeRequest(direct, replyTo);
    } finally {
      direct.release();
    }
  }

  public static byte[] reply(PayloadCodec codec, Operation<?> operation, Object reply) {
    return toBytesAndRelease(codec.of(operation).encodeReply(reply, ALLOCATOR, MAX_BYTES));
  }

  public static Object reply(PayloadCodec codec, Operation<?> operation, byte[] bytes) {
    return codec.of(operation).decodeReply(Unpooled.wrappedBuffer(bytes));
  }

  static Object roundTripElement(ElementCodec codec, Object element) {
    byte[] bytes = toBytesAndRelease(codec.encode(element, ALLOCATOR, MAX_BYTES));
    ByteBuf direct = ALLOCATOR.directBuffer().writeBytes(bytes);
    try {
      return codec.decode(direct);
    } finally {
      direct.release();
    }
  }

  private static byte[] toBytesAndRelease(ByteBuf buffer) {
    try {
      return ByteBufUtil.getBytes(buffer);
    } finally {
      buffer.release();
    }
  }
}
