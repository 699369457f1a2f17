package io.actormesh.runtime.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.util.Sha256;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Derives IDs from text. The IDs are stored, so the algorithm must never change. */
public final class DerivedIds {
  private DerivedIds() {}

  /** Returns a UUID that is the same for the same parts on every node. */
  public static UUID of(String... parts) {
    StringBuilder text = new StringBuilder(128);
    for (String part : parts) {
      text.append(part.length()).append(':').append(part);
    }
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(text.toString().getBytes(UTF_8)));
    // Set the version (8, custom) and the variant of RFC 9562, which some systems validate.
    long high = (hash.getLong() & ~0xF000L) | 0x8000L;
    long low = (hash.getLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(high, low);
  }

  /** Returns the first 32 bits of the ID for the given parts. */
  static int shortHash(String... parts) {
    return (int) (of(parts).getMostSignificantBits() >>> Integer.SIZE);
  }
}
