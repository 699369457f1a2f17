package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.BinaryForms;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/** Encodes the common {@code java.time} values as numbers, which need no parsing. */
final class CompactTimes {

  private CompactTimes() {}

  /** Returns the codec for a class, or null if its values are not written as numbers. */
  static @Nullable CompactValue of(Class<?> type) {
    if (type == Instant.class) {
      return CompactValue.of(
          Instant.class,
          (out, value) -> writeSeconds(out, value.getEpochSecond(), value.getNano()),
          in -> BinaryForms.toInstant(in.readSigned(), readNanos(in)));
    }
    if (type == Duration.class) {
      return CompactValue.of(
          Duration.class,
          (out, value) -> writeSeconds(out, value.toSeconds(), value.toNanosPart()),
          in -> BinaryForms.toDuration(in.readSigned(), readNanos(in)));
    }
    if (type == LocalDate.class) {
      return CompactValue.of(LocalDate.class, CompactTimes::writeDate, CompactTimes::readDate);
    }
    if (type == LocalTime.class) {
      return CompactValue.of(LocalTime.class, CompactTimes::writeTime, CompactTimes::readTime);
    }
    if (type == LocalDateTime.class) {
      return CompactValue.of(
          LocalDateTime.class, CompactTimes::writeLocal, CompactTimes::readLocal);
    }
    if (type == OffsetDateTime.class) {
      return CompactValue.of(
          OffsetDateTime.class, CompactTimes::writeOffset, CompactTimes::readOffset);
    }
    return type == ZonedDateTime.class
        ? CompactValue.of(ZonedDateTime.class, CompactTimes::writeZoned, CompactTimes::readZoned)
        : null;
  }

  /** Counts as a level of nesting, because CBOR writes the two numbers as an array. */
  private static void writeSeconds(CompactOutput out, long seconds, int nanos) {
    out.enter();
    out.writeSigned(seconds);
    out.writeSigned(nanos);
    out.leave();
  }

  private static int readNanos(CompactInput in) {
    return (int) in.readSigned("nanoseconds", 0, BinaryForms.MAX_NANOS);
  }

  private static void writeDate(CompactOutput out, LocalDate value) {
    out.writeSigned(
        (long) value.getYear() << 9 | value.getMonthValue() << 5 | value.getDayOfMonth());
  }

  private static LocalDate readDate(CompactInput in) {
    long packed = in.readSigned();
    return LocalDate.of(Math.toIntExact(packed >> 9), (int) packed >> 5 & 15, (int) packed & 31);
  }

  private static void writeTime(CompactOutput out, LocalTime value) {
    out.writeSigned(value.toNanoOfDay());
  }

  private static LocalTime readTime(CompactInput in) {
    return LocalTime.ofNanoOfDay(in.readSigned());
  }

  private static void writeLocal(CompactOutput out, LocalDateTime value) {
    writeDate(out, value.toLocalDate());
    writeTime(out, value.toLocalTime());
  }

  private static LocalDateTime readLocal(CompactInput in) {
    return LocalDateTime.of(readDate(in), readTime(in));
  }

  private static void writeOffset(CompactOutput out, OffsetDateTime value) {
    writeLocal(out, value.toLocalDateTime());
    out.writeSigned(value.getOffset().getTotalSeconds());
  }

  private static OffsetDateTime readOffset(CompactInput in) {
    return OffsetDateTime.of(
        readLocal(in), ZoneOffset.ofTotalSeconds(Math.toIntExact(in.readSigned())));
  }

  private static void writeZoned(CompactOutput out, ZonedDateTime value) {
    writeOffset(out, value.toOffsetDateTime());
    out.text.write(value.getZone().getId());
  }

  /** Keeps the instant if the nodes disagree on the zone's rules, as parsing the text does. */
  private static ZonedDateTime readZoned(CompactInput in) {
    OffsetDateTime time = readOffset(in);
    String zone = in.text.read();
    try {
      return time.atZoneSameInstant(ZoneId.of(zone));
    } catch (DateTimeException unknown) {
      throw FieldProblem.unreadable("expected a time zone, found " + FieldProblem.quote(zone));
    }
  }
}
