package io.actormesh.runtime.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.TraceContext;
import org.jspecify.annotations.Nullable;

/**
 * The trace and the identity of the call that caused an event. The stored form is text with the
 * format on the first line, followed by the traceparent, the identity and the tracestate.
 */
public record EventOrigin(@Nullable TraceContext trace, @Nullable String identity) {

  /** The origin of an event that no traced or authenticated call has caused. */
  public static final EventOrigin NONE = new EventOrigin(null, null);

  private static final String FORMAT = "origin/1";

  public byte[] toBytes() {
    return String.join(
            "\n",
            FORMAT,
            trace == null ? "" : trace.traceparent(),
            identity == null ? "" : identity,
            trace == null ? "" : trace.state())
        .getBytes(UTF_8);
  }

  /** Returns the origin in an event's metadata, or null if the metadata is something else. */
  public static @Nullable EventOrigin read(byte[] bytes) {
    String[] lines = new String(bytes, UTF_8).split("\n", 4);
    if (lines.length < 4 || !lines[0].equals(FORMAT)) {
      return null;
    }
    return new EventOrigin(
        lines[1].isEmpty() ? null : TraceContext.parse(lines[1], lines[3]).orElse(null),
        Identity.isValid(lines[2]) ? lines[2] : null);
  }
}
