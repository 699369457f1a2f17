package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.netty.buffer.ByteBuf;

/**
 * The IDEMPOTENCY_KEY frame, which carries the idempotency key of the next call. The frame is
 * optional, because a caller relies on the key only if the registry lists the endpoint as
 * deduplicating the operation.
 */
public final class IdempotencyKeyFrame {

  private IdempotencyKeyFrame() {}

  public static void write(FrameWriter writer, ByteBuf out, String key) {
    int start = writer.begin(out, FrameType.IDEMPOTENCY_KEY, FrameType.OPTIONAL);
    FrameFields.writeText(out, key);
    writer.end(out, start);
  }

  /** Reads a key. An invalid key is a protocol error, because callers validate keys. */
  public static String read(ByteBuf in) {
    String key = FrameFields.readText(in);
    if (!IdempotencyKeys.isWellFormed(key)) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "Invalid idempotency key of " + key.length() + " characters");
    }
    return key;
  }
}
