package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.FieldProblem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The messages that are imported from {@code google.protobuf}. */
final class WellKnownTypes {
  static final String PACKAGE = "google.protobuf.";

  private static final Instant MIN_TIMESTAMP = Instant.ofEpochSecond(-62_135_596_800L);
  private static final Instant MAX_TIMESTAMP = Instant.ofEpochSecond(253_402_300_799L, 999_999_999);
  private static final long MAX_DURATION_SECONDS = 315_576_000_000L;
  private static final int NANOS_PER_SECOND = 1_000_000_000;
  private static final String TIMESTAMP_RANGE = "expected a timestamp in the years 1 to 9999";
  private static final String DURATION_RANGE = "expected a duration of at most 10,000 years";

  static final MessageType TIMESTAMP =
      secondsAndNanos(
          "Timestamp",
          value -> checked((Instant) value).getEpochSecond(),
          value -> ((Instant) value).get(ChronoField.NANO_OF_SECOND),
          WellKnownTypes::toInstant);

  static final MessageType DURATION =
      secondsAndNanos(
          "Duration",
          value -> seconds((Duration) value),
          value -> nanos((Duration) value),
          WellKnownTypes::toDuration);

  private WellKnownTypes() {}

  /** Returns the type {@code Empty}, which decodes to the given instance. */
  static MessageType empty(Object instance) {
    MessageType type = create("Empty");
    type.define(List.of(), (message, states) -> instance);
    return type;
  }

  /** Returns the name of the file that declares a well-known type. */
  static String fileOf(NamedType type) {
    return type.name().toLowerCase(Locale.ROOT).replace('.', '/') + ".proto";
  }

  private static MessageType create(String name) {
    return new MessageType(TypeLabel.synthetic(PACKAGE + name, PACKAGE + name));
  }

  private static MessageType secondsAndNanos(
      String name,
      Function<Object, @Nullable Object> seconds,
      Function<Object, @Nullable Object> nanos,
      BiFunction<Long, Integer, Object> factory) {
    MessageType type = create(name);
    type.define(
        List.of(
            ProtoField.of("seconds", 1, new SingularField(ScalarType.INT64, false, false), seconds),
            ProtoField.of("nanos", 2, new SingularField(ScalarType.INT32, false, false), nanos)),
        (message, states) ->
            factory.apply((Long) message.value(states, 0), (Integer) message.value(states, 1)));
    return type;
  }

  private static Instant toInstant(long seconds, int nanos) {
    if (seconds < MIN_TIMESTAMP.getEpochSecond() || seconds > MAX_TIMESTAMP.getEpochSecond()) {
      throw FieldProblem.unreadable(TIMESTAMP_RANGE);
    }
    if (nanos < 0 || nanos >= NANOS_PER_SECOND) {
      throw FieldProblem.unreadable("expected nanos from 0 to 999,999,999");
    }
    return Instant.ofEpochSecond(seconds, nanos);
  }

  private static Instant checked(Instant instant) {
    if (instant.isBefore(MIN_TIMESTAMP) || instant.isAfter(MAX_TIMESTAMP)) {
      throw FieldProblem.unwritable(TIMESTAMP_RANGE);
    }
    return instant;
  }

  private static Duration toDuration(long seconds, int nanos) {
    if (seconds < -MAX_DURATION_SECONDS || seconds > MAX_DURATION_SECONDS) {
      throw FieldProblem.unreadable(DURATION_RANGE);
    }
    if (Math.abs((long) nanos) >= NANOS_PER_SECOND
        || Long.signum(seconds) * Integer.signum(nanos) < 0) {
      throw FieldProblem.unreadable("expected nanos below one second, with the sign of seconds");
    }
    return Duration.ofSeconds(seconds, nanos);
  }

  // Protobuf rounds the seconds toward zero, whereas Java rounds them down.
  private static long seconds(Duration duration) {
    long seconds = duration.toSeconds() + (nanos(duration) < 0 ? 1 : 0);
    if (seconds < -MAX_DURATION_SECONDS || seconds > MAX_DURATION_SECONDS) {
      throw FieldProblem.unwritable(DURATION_RANGE);
    }
    return seconds;
  }

  private static int nanos(Duration duration) {
    int nanos = duration.toNanosPart();
    return duration.isNegative() && nanos > 0 ? nanos - NANOS_PER_SECOND : nanos;
  }
}
