package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.OutboundCall;
import io.netty.buffer.ByteBuf;

/** Encodes and decodes the fields of a CALL frame that precede the payload. */
public final class CallFrame {

  private CallFrame() {}

  /**
   * Starts a CALL frame. The caller must then write the payload or its first chunk and call {@link
   * FrameWriter#end}.
   */
  public static int begin(
      FrameWriter writer, ByteBuf out, OutboundCall call, int operation, int caller, long micros) {
    TraceContext trace = call.trace();
    String identity = call.identity();
    int flags =
        (trace == null ? 0 : FrameType.TRACED)
            | (identity == null ? 0 : FrameType.IDENTIFIED)
            | (call.argument() == null ? 0 : FrameType.STREAM);
    int start = writer.begin(out, FrameType.CALL, flags);
    out.writeLong(call.linkId);
    FrameFields.writeVarint(out, operation);
    FrameFields.writeVarint(out, caller);
    out.writeInt(call.instance());
    FrameFields.writeVarint(out, micros);
    FrameFields.writeVarint(out, call.attempt());
    out.writeByte(call.priority().code());
    if (trace != null) {
      writeTrace(out, trace);
    }
    if (identity != null) {
      FrameFields.writeText(out, identity);
    }
    return start;
  }

  /** Marks the frame as the first chunk of a payload and writes the total payload size. */
  public static void markChunked(ByteBuf out, int start, int totalBytes) {
    int flagsOffset = start + 4;
    out.setByte(flagsOffset, out.getByte(flagsOffset) | FrameType.MORE);
    FrameFields.writeVarint(out, totalBytes);
  }

  private static void writeTrace(ByteBuf out, TraceContext trace) {
    out.writeLong(trace.traceIdHigh()).writeLong(trace.traceIdLow()).writeLong(trace.spanId());
    out.writeByte(trace.flags());
    FrameFields.writeText(out, trace.state());
  }

  /**
   * Reads an identity and validates it by the same rules as the ingress. An invalid identity is a
   * protocol error.
   */
  public static String readIdentity(ByteBuf in) {
    String identity = FrameFields.readText(in);
    if (!Identity.isValid(identity)) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "invalid identity of " + identity.length() + " characters");
    }
    return identity;
  }

  public static TraceContext readTrace(ByteBuf in) {
    return new TraceContext(
        in.readLong(), in.readLong(), in.readLong(), in.readByte(), FrameFields.readText(in));
  }
}
