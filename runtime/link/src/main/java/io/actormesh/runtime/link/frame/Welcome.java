package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;

/**
 * The server's response to {@link Hello}.
 *
 * @param version the negotiated protocol version
 * @param calls the initial flow control credit in calls
 * @param bytes the initial flow control credit in payload bytes
 * @param maxPayloadBytes the maximum payload size that the server accepts
 */
public record Welcome(int version, long calls, long bytes, int maxPayloadBytes) {

  void write(ByteBuf out) {
    out.writeByte(version);
    FrameFields.writeVarint(out, calls);
    FrameFields.writeVarint(out, bytes);
    FrameFields.writeVarint(out, maxPayloadBytes);
  }

  public static Welcome read(ByteBuf in) {
    return new Welcome(
        in.readUnsignedByte(),
        FrameFields.readInt(in, Integer.MAX_VALUE, "calls"),
        FrameFields.readVarint(in),
        FrameFields.readInt(in, Integer.MAX_VALUE, "maxPayloadBytes"));
  }
}
