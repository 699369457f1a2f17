package io.actormesh.runtime.remote;

import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The frames of a streaming call between clusters. Each has a type, a length and a body. */
public enum ClusterFrame {
  /** The first frame of a request: a {@link ClusterCall} and its message. */
  CALL(1),
  /** A single reply. */
  REPLY(2),
  /** The start of a reply stream. */
  REPLY_STREAM(3),
  /** The failure of the call. */
  FAILURE(4),
  /** An element of the sender's stream. */
  ELEMENT(5),
  /** The normal end of the sender's stream. */
  END(6),
  /** The failure of the sender's stream. */
  ERROR(7),
  /** Additional credit for the receiver's stream. */
  CREDIT(8),
  /** The cancellation of the receiver's stream. */
  CANCEL(9),
  /** A heartbeat. */
  PING(10);

  static final int HEADER_BYTES = 5;

  private static final ClusterFrame[] VALUES = values();

  private final byte code;

  ClusterFrame(int code) {
    this.code = (byte) code;
  }

  /** Returns the type with the given code, or null if it is from a later release. */
  static @Nullable ClusterFrame of(byte code) {
    for (ClusterFrame type : VALUES) {
      if (type.code == code) {
        return type;
      }
    }
    return null;
  }

  ByteString encode(byte[] body) {
    return ByteString.fromArrayUnsafe(
        ByteBuffer.allocate(HEADER_BYTES + body.length)
            .put(code)
            .putInt(body.length)
            .put(body)
            .array());
  }
}
