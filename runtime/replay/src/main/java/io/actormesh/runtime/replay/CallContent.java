package io.actormesh.runtime.replay;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.util.ByteString;

/**
 * The summary of a message by which a redelivery recognizes a call. Handlers often put the current
 * time into a message, so timestamps are kept apart from the hash, and may advance with the clock.
 * The binary form is stored.
 *
 * @param hash the hash of all other values
 * @param sentMillis the time of the call
 */
public record CallContent(ByteString hash, long sentMillis, List<Timestamp> timestamps) {
  private static final int HASH_BYTES = 16;
  private static final int MAX_TIMESTAMPS = 32;

  /** The time that may pass between reading the clock and making the call, including clock skew. */
  private static final long TOLERANCE_MILLIS = 30_000;

  // A timestamp is between the years 2017 and 2096.
  private static final long MIN_SECONDS = 1_500_000_000L;
  private static final long MAX_SECONDS = 4_000_000_000L;

  /**
   * A value that may have been read from a clock.
   *
   * @param typed false for a {@code long}, which may also be an ID or an amount
   */
  public record Timestamp(long millis, boolean typed) {}

  /** Summarizes a message. The salt prevents guessing a message from its stored hash. */
  public static CallContent of(
      MessageFingerprint type, Object message, String salt, long nowMillis) {
    List<Timestamp> found = new ArrayList<>();
    ByteString hash = type.omitting(value -> collect(value, found)).of(message, salt);
    return new CallContent(hash, nowMillis, found);
  }

  private static boolean collect(Object value, List<Timestamp> found) {
    Instant time = null;
    if (value instanceof Long millis) {
      time = Instant.ofEpochMilli(millis);
    } else if (value instanceof LocalDateTime local) {
      time = local.toInstant(ZoneOffset.UTC);
    } else if (value instanceof TemporalAccessor other
        && other.isSupported(ChronoField.INSTANT_SECONDS)) {
      time = Instant.from(other);
    }
    return time != null
        && time.getEpochSecond() > MIN_SECONDS
        && time.getEpochSecond() < MAX_SECONDS
        && found.size() < MAX_TIMESTAMPS
        && found.add(new Timestamp(time.toEpochMilli(), !(value instanceof Long)));
  }

  /** Returns whether this message differs from an earlier one only in readings of the clock. */
  public boolean repeats(CallContent earlier) {
    if (!hash.equals(earlier.hash) || timestamps.size() != earlier.timestamps.size()) {
      return false;
    }
    for (int i = 0; i < timestamps.size(); i++) {
      Timestamp now = timestamps.get(i);
      Timestamp before = earlier.timestamps.get(i);
      long offset = now.millis() - sentMillis;
      boolean followsClock =
          now.millis() > before.millis()
              && Math.abs(offset - (before.millis() - earlier.sentMillis)) <= TOLERANCE_MILLIS
              && (now.typed() || Math.abs(offset) <= TOLERANCE_MILLIS);
      if (!now.equals(before) && !followsClock) {
        return false;
      }
    }
    return true;
  }

  /** Returns the hash in hexadecimal. */
  public String hashText() {
    return HexFormat.of().formatHex(hash.toArrayUnsafe());
  }

  public byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(HASH_BYTES + (1 + timestamps.size()) * (Long.BYTES + 1));
    out.put(hash.toArrayUnsafe()).putLong(sentMillis).put((byte) timestamps.size());
    timestamps.forEach(each -> out.putLong(each.millis()).put((byte) (each.typed() ? 1 : 0)));
    return out.array();
  }

  /** Reads the output of {@link #toBytes}. */
  public static CallContent read(ByteBuffer in) {
    byte[] hash = new byte[HASH_BYTES];
    long sentMillis = in.get(hash).getLong();
    List<Timestamp> timestamps = new ArrayList<>();
    for (int count = in.get(); count > 0; count--) {
      timestamps.add(new Timestamp(in.getLong(), in.get() != 0));
    }
    return new CallContent(ByteString.fromArrayUnsafe(hash), sentMillis, timestamps);
  }
}
