package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Encodes the frames of streams. */
public final class StreamFrames {

  private StreamFrames() {}

  /** Writes a STREAM_DEMAND frame, which grants credits for more elements and bytes. */
  public static void demand(FrameWriter writer, ByteBuf out, long id, long elements, long bytes) {
    int start = writer.begin(out, FrameType.STREAM_DEMAND, 0);
    out.writeLong(id);
    FrameFields.writeVarint(out, elements);
    FrameFields.writeVarint(out, bytes);
    writer.end(out, start);
  }

  /** Starts a STREAM_ITEMS frame, which contains length-prefixed elements. */
  public static int beginItems(FrameWriter writer, ByteBuf out, long id) {
    int start = writer.begin(out, FrameType.STREAM_ITEMS, 0);
    out.writeLong(id);
    return start;
  }

  public static void item(ByteBuf out, ByteBuf element) {
    FrameFields.writeVarint(out, element.readableBytes());
    out.writeBytes(element);
  }

  /** Writes the next chunk of a large element. The first chunk includes the total element size. */
  public static void part(
      FrameWriter writer, ByteBuf out, long id, ByteBuf element, int length, boolean first) {
    boolean more = length < element.readableBytes();
    int flags = (more ? FrameType.MORE : 0) | (first ? FrameType.FIRST : 0);
    int start = writer.begin(out, FrameType.STREAM_PART, flags);
    out.writeLong(id);
    if (first) {
      FrameFields.writeVarint(out, element.readableBytes());
    }
    out.writeBytes(element, length);
    writer.end(out, start);
  }

  /** Writes a STREAM_END frame. The failure is null if the stream completed normally. */
  public static void end(
      FrameWriter writer, ByteBuf out, long id, @Nullable StreamFailure failure) {
    int start = writer.begin(out, FrameType.STREAM_END, 0);
    out.writeLong(id);
    FrameFields.writeVarint(out, failure == null ? 0 : failure.fault().number());
    FrameFields.writeText(out, failure == null ? "" : FrameWriter.truncate(failure.detail()));
    writer.end(out, start);
  }

  /** Writes a STREAM_CANCEL frame, with which the reader cancels the stream. */
  public static void cancel(FrameWriter writer, ByteBuf out, long id, StreamFailure cause) {
    int start = writer.begin(out, FrameType.STREAM_CANCEL, 0);
    out.writeLong(id);
    FrameFields.writeVarint(out, cause.fault().number());
    FrameFields.writeText(out, FrameWriter.truncate(cause.detail()));
    writer.end(out, start);
  }

  public static StreamFailure readFailure(int number, ByteBuf in) {
    return new StreamFailure(StreamFault.ofNumber(number), FrameFields.readText(in));
  }
}
