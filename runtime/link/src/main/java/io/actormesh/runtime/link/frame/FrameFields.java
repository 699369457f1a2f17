package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/** Encodes and decodes the primitive fields of frames. */
public final class FrameFields {

  private FrameFields() {}

  /**
   * Writes an unsigned varint in groups of seven bits, least significant group first. A negative
   * value takes ten bytes.
   */
  public static void writeVarint(ByteBuf out, long value) {
    long remaining = value;
    while ((remaining & ~0x7FL) != 0) {
      out.writeByte((int) (remaining & 0x7F) | 0x80);
      remaining >>>= 7;
    }
    out.writeByte((int) remaining);
  }

  public static long readVarint(ByteBuf in) {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      byte group = in.readByte();
      value |= (long) (group & 0x7F) << shift;
      if (group >= 0) {
        return value;
      }
    }
    throw new LinkProtocolException(CloseReason.PROTOCOL_ERROR, "varint is longer than 10 bytes");
  }

  /** Reads a varint that must be between 0 and {@code limit}, inclusive. */
  public static int readInt(ByteBuf in, int limit, String field) {
    long value = readVarint(in);
    if (value < 0 || value > limit) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, field + ": " + value + " (expected: 0 to " + limit + ")");
    }
    return (int) value;
  }

  public static void writeText(ByteBuf out, String text) {
    writeVarint(out, ByteBufUtil.utf8Bytes(text));
    ByteBufUtil.writeUtf8(out, text);
  }

  public static String readText(ByteBuf in) {
    int length = readInt(in, in.readableBytes(), "string length");
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }
}
