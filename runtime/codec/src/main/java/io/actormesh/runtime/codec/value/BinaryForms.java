package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Conversions for the binary wire representations of UUIDs, instants and durations. */
public final class BinaryForms {
  public static final int MAX_NANOS = 999_999_999;
  private static final int UUID_BYTES = 16;

  private BinaryForms() {}

  /** A factory that creates a value from seconds and nanoseconds. */
  public interface TimeFactory {
    Object of(long seconds, int nanos);
  }

  public static byte[] toBytes(UUID uuid) {
    return ByteBuffer.allocate(UUID_BYTES)
        .putLong(uuid.getMostSignificantBits())
        .putLong(uuid.getLeastSignificantBits())
        .array();
  }

  public static UUID toUuid(byte[] bytes) {
    if (bytes.length != UUID_BYTES) {
      throw FieldProblem.unreadable("expected a UUID of " + UUID_BYTES + " bytes");
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return new UUID(buffer.getLong(), buffer.getLong());
  }

  public static Instant toInstant(long seconds, int nanos) {
    try {
      return Instant.ofEpochSecond(seconds, nanos);
    } catch (DateTimeException | ArithmeticException outOfRange) {
      throw FieldProblem.unreadable("value is out of range for instant");
    }
  }

  public static Duration toDuration(long seconds, int nanos) {
    return Duration.ofSeconds(seconds, nanos);
  }
}
