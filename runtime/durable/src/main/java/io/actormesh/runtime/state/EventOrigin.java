package io.actormesh.runtime.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.call.TraceContext;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The trace and the identity of the call that caused an event. */
public record EventOrigin(@Nullable TraceContext trace, @Nullable String identity) {

  /** The origin of an event that no traced or authenticated call has caused. */
  public static final EventOrigin NONE = new EventOrigin(null, null);

  /** The letters "AMO", followed by the format version. */
  private static final int HEADER = 0x414D4F01;

  private static final int FIXED_BYTES = Integer.BYTES + 3 * Long.BYTES + 1;
  private static final TraceContext NO_TRACE = new TraceContext(0, 0, 0, (byte) 0, "");

  public byte[] toBytes() {
    if (trace == null && identity == null) {
      return ByteBuffer.allocate(Integer.BYTES).putInt(HEADER).array();
    }
    TraceContext parent = trace == null ? NO_TRACE : trace;
    byte[] text = ((identity == null ? "" : identity) + "\n" + parent.state()).getBytes(UTF_8);
    return ByteBuffer.allocate(FIXED_BYTES + text.length)
        .putInt(HEADER)
        .putLong(parent.traceIdHigh())
        .putLong(parent.traceIdLow())
        .putLong(parent.spanId())
        .put(parent.flags())
        .put(text)
        .array();
  }

  /** Returns the origin in an event's metadata, or null if the metadata is something else. */
  public static @Nullable EventOrigin read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < Integer.BYTES || in.getInt() != HEADER) {
      return null;
    }
    if (bytes.length <= FIXED_BYTES) {
      return NONE;
    }
    String text = new String(bytes, FIXED_BYTES, bytes.length - FIXED_BYTES, UTF_8);
    int end = text.indexOf('\n');
    TraceContext trace =
        new TraceContext(
            in.getLong(), in.getLong(), in.getLong(), in.get(), text.substring(end + 1));
    return new EventOrigin(
        trace.spanId() == 0 ? null : trace, end > 0 ? text.substring(0, end) : null);
  }
}
