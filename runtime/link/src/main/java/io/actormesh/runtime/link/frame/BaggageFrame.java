package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.Baggage;
import io.netty.buffer.ByteBuf;
import java.util.Map;

/**
 * The BAGGAGE frame, which carries the baggage of the next call if it is {@linkplain
 * Baggage#isBasic basic}.
 */
public final class BaggageFrame {

  private BaggageFrame() {}

  public static void write(FrameWriter writer, ByteBuf out, Baggage baggage) {
    int start = writer.begin(out, FrameType.BAGGAGE, FrameType.OPTIONAL);
    Map<String, String> values = baggage.toMap();
    FrameFields.writeVarint(out, values.size());
    for (Map.Entry<String, String> entry : values.entrySet()) {
      FrameFields.writeText(out, entry.getKey());
      FrameFields.writeText(out, entry.getValue());
    }
    writer.end(out, start);
  }

  /**
   * Reads the baggage and validates it by the same rules as the ingress. Invalid baggage is a
   * protocol error.
   */
  public static Baggage read(ByteBuf in) {
    int size = FrameFields.readInt(in, Baggage.MAX_ENTRIES, "baggage entry count");
    try {
      Baggage baggage = Baggage.EMPTY;
      for (int i = 0; i < size; i++) {
        baggage = baggage.with(FrameFields.readText(in), FrameFields.readText(in));
      }
      return baggage;
    } catch (IllegalArgumentException invalid) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, String.valueOf(invalid.getMessage()));
    }
  }
}
