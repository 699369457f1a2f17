package io.actormesh.runtime.link.frame;

import io.actormesh.router.keyed.HeldPartitions;
import io.netty.buffer.ByteBuf;

/**
 * The ENTITY_KEY frame, which carries the entity key that the caller passed outside the message of
 * the next call. The frame is optional, because a node that does not know it can host only services
 * whose messages also contain the key.
 */
public final class EntityKeyFrame {

  private EntityKeyFrame() {}

  public static void write(FrameWriter writer, ByteBuf out, String key) {
    int start = writer.begin(out, FrameType.ENTITY_KEY, FrameType.OPTIONAL);
    FrameFields.writeText(out, key);
    writer.end(out, start);
  }

  /**
   * Reads a key. An invalid key is a protocol error, because callers validate keys before routing.
   */
  public static String read(ByteBuf in) {
    String key = FrameFields.readText(in);
    HeldPartitions.validateKey("entity key", key)
        .ifPresent(
            problem -> {
              throw new LinkProtocolException(CloseReason.PROTOCOL_ERROR, problem);
            });
    return key;
  }
}
