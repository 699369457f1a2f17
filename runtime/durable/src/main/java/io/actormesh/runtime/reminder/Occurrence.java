package io.actormesh.runtime.reminder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;

/**
 * The due time and the message of a one-time reminder, from which its idempotency key is derived.
 * The binary form is stored.
 *
 * @param type the stored type of the message
 */
record Occurrence(long dueMillis, String type, ByteString message) {

  private static final byte FORMAT = 1;

  ByteString toBytes() {
    byte[] name = type.getBytes(UTF_8);
    ByteBuffer header =
        ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + name.length)
            .put(FORMAT)
            .putLong(dueMillis)
            .putInt(name.length)
            .put(name);
    return ByteString.fromArrayUnsafe(header.array()).concat(message);
  }

  /** Reads the output of {@link #toBytes}. */
  static Occurrence read(ByteString bytes) {
    ByteBuffer in = bytes.asByteBuffer();
    if (in.get() != FORMAT) {
      throw new IllegalStateException(
          "An earlier delivery has stored its reminder in an unknown format (expected: format "
              + FORMAT
              + "). Upgrade this node");
    }
    long dueMillis = in.getLong();
    byte[] name = new byte[in.getInt()];
    in.get(name);
    return new Occurrence(dueMillis, new String(name, UTF_8), ByteString.fromByteBuffer(in));
  }
}
