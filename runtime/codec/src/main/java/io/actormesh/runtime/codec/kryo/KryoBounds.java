package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.io.Input;
import io.actormesh.runtime.codec.FieldProblem;

/**
 * Validates lengths received from a peer against the remaining bytes before any memory is
 * allocated.
 */
final class KryoBounds {
  private KryoBounds() {}

  /**
   * Reads a varint count of items, each of which occupies at least {@code minBytesPerItem} bytes.
   */
  static int readCount(Input in, int minBytesPerItem) {
    return requireCount(in, in.readVarInt(true), minBytesPerItem);
  }

  static int requireCount(Input in, int count, int minBytesPerItem) {
    if (count < 0 || count > (in.limit() - in.position()) / minBytesPerItem) {
      throw invalidLength(count);
    }
    return count;
  }

  /** Reads and validates a four-byte length. */
  static int readLength(Input in) {
    return requireAvailable(in, in.readInt());
  }

  static int requireAvailable(Input in, int bytes) {
    if (bytes < 0 || bytes > in.limit() - in.position()) {
      throw invalidLength(bytes);
    }
    return bytes;
  }

  private static FieldProblem invalidLength(int claimed) {
    return FieldProblem.unreadable(
        "malformed: a length of " + Integer.toUnsignedString(claimed) + " exceeds the payload");
  }
}
