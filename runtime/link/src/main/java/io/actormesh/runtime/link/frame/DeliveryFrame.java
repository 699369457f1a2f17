package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.replay.CallContent;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryTag;
import io.netty.buffer.ByteBuf;
import java.nio.BufferUnderflowException;
import org.jspecify.annotations.Nullable;

/** The DELIVERY frame, which carries the {@link DeliveryTag} of the next call. */
public final class DeliveryFrame {
  private DeliveryFrame() {}

  /** Writes the frame, unless the tag is null. */
  public static void write(FrameWriter writer, ByteBuf out, @Nullable DeliveryTag tag) {
    if (tag == null) {
      return;
    }
    int start = writer.begin(out, FrameType.DELIVERY, FrameType.OPTIONAL);
    DeliveryAttempt attempt = tag.attempt();
    FrameFields.writeText(out, tag.deliveryId());
    out.writeLong(attempt.token()).writeInt(attempt.failures());
    FrameFields.writeText(out, attempt.lastError());
    out.writeBoolean(attempt.forced()).writeBoolean(attempt.legacy());
    out.writeInt(tag.call()).writeBoolean(tag.nested()).writeBoolean(tag.named());
    out.writeInt(tag.position()).writeInt(tag.occurrence());
    FrameFields.writeText(out, tag.unnamedId());
    out.writeBytes(tag.content().toBytes());
    writer.end(out, start);
  }

  public static DeliveryTag read(ByteBuf in) {
    String id = FrameFields.readText(in);
    DeliveryAttempt attempt =
        new DeliveryAttempt(
            in.readLong(),
            in.readInt(),
            FrameFields.readText(in),
            in.readBoolean(),
            in.readBoolean());
    try {
      return new DeliveryTag(
          id,
          attempt,
          in.readInt(),
          in.readBoolean(),
          in.readBoolean(),
          in.readInt(),
          in.readInt(),
          FrameFields.readText(in),
          CallContent.read(in.nioBuffer()));
    } catch (BufferUnderflowException truncated) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "The DELIVERY frame is truncated");
    }
  }
}
