package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.replay.CallContent;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.RetryMarks;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.replay.RetryStateCodec;
import io.netty.buffer.ByteBuf;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The DELIVERY frame, which carries the {@link DeliveryTag} of the next call. */
public final class DeliveryFrame {
  private static final int MAX_ERROR_LENGTH = 800;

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
    String error = attempt.lastError();
    FrameFields.writeText(out, error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
    out.writeBoolean(attempt.forced()).writeBoolean(attempt.legacy());
    out.writeInt(tag.call()).writeBoolean(tag.nested()).writeBoolean(tag.named());
    out.writeInt(tag.position()).writeInt(tag.occurrence());
    FrameFields.writeText(out, tag.unnamedId());
    out.writeBytes(tag.content().toBytes());
    out.writeBoolean(attempt.isRequest())
        .writeLong(attempt.tenure())
        .writeBoolean(attempt.mayHaveLostRecords());
    if (attempt.failures() > 0) {
      out.writeBytes(RetryStateCodec.toBytes(attempt.retry()));
    }
    writer.end(out, start);
  }

  public static DeliveryTag read(ByteBuf in) {
    String id = FrameFields.readText(in);
    long token = in.readLong();
    int failures = in.readInt();
    // The previous release appends marks, which repeat parts of the retry state.
    String error = RetryMarks.descriptionOf(FrameFields.readText(in));
    // The retry state also states whether the attempt is forced.
    in.skipBytes(1);
    boolean legacy = in.readBoolean();
    int call = in.readInt();
    boolean nested = in.readBoolean();
    boolean named = in.readBoolean();
    int position = in.readInt();
    int occurrence = in.readInt();
    String unnamedId = FrameFields.readText(in);
    try {
      ByteBuffer rest = in.nioBuffer();
      CallContent content = CallContent.read(rest);
      DeliveryAttempt attempt = readAttempt(rest, token, failures, error, legacy);
      return new DeliveryTag(
          id, attempt, call, nested, named, position, occurrence, unnamedId, content);
    } catch (BufferUnderflowException truncated) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "The DELIVERY frame is truncated");
    }
  }

  private static DeliveryAttempt readAttempt(
      ByteBuffer in, long token, int failures, String error, boolean legacy) {
    boolean request = in.get() != 0;
    long tenure = in.getLong();
    boolean lost = in.get() != 0;
    return failures > 0
        ? new DeliveryAttempt(
            token, failures, error, RetryStateCodec.read(in), tenure, lost, legacy, request)
        : new DeliveryAttempt(token, 0, "", RetryState.INITIAL, tenure, lost, legacy, request);
  }
}
