package io.actormesh.grpc.schema;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** A protocol that contains every shape. */
@SuppressWarnings("ArrayRecordComponent")
sealed interface AllTypes {
  record Echo(Everything value, ActorRef<Everything> replyTo) implements AllTypes {}

  record Everything(
      Numbers numbers,
      Texts texts,
      Primitives arrays,
      Containers containers,
      Maps maps,
      Figure figure,
      Tree tree,
      Page<Color> colors,
      Page<List<Tree>> forests,
      Pet pet) {}

  record Numbers(
      boolean flag,
      byte tiny,
      short small,
      int count,
      long total,
      float ratio,
      double weight,
      Year year,
      @Nullable Integer boxed,
      @Nullable Double measured,
      Instant at) {}

  record Texts(
      char letter,
      String text,
      @Nullable String note,
      BigInteger big,
      BigDecimal amount,
      UUID id,
      URI uri,
      Currency currency,
      Locale locale,
      Period period,
      LocalDate date,
      LocalTime time,
      LocalDateTime dateTime,
      OffsetTime offsetTime,
      OffsetDateTime offsetDateTime,
      ZonedDateTime zoned,
      YearMonth month,
      MonthDay day,
      ZoneId zone,
      ZoneOffset offset) {}

  record Primitives(
      byte[] bytes,
      char[] chars,
      boolean[] flags,
      short[] shorts,
      int[] ints,
      long[] longs,
      float[] floats,
      double[] doubles,
      List<int[]> rows,
      List<byte[]> blobs,
      Optional<long[]> ids) {}

  record Containers(
      List<Integer> ints,
      Set<String> tags,
      List<Color> colors,
      List<List<Long>> matrix,
      List<Optional<String>> gaps,
      Optional<List<String>> names,
      Optional<Optional<String>> patch,
      Optional<Color> color,
      Optional<Long> limit,
      List<Instant> times) {}

  record Maps(
      Map<String, Tree> byText,
      Map<Integer, Color> byInt,
      Map<Long, List<String>> byLong,
      Map<Boolean, Double> byFlag,
      Map<Byte, Optional<Short>> byByte,
      Map<Color, Map<UUID, BigDecimal>> byEnum,
      Map<LocalDate, byte[]> byDate,
      Map<Double, Character> byDouble,
      Map<Year, Instant> byYear) {}

  enum Color {
    RED,
    DARK_GREEN {}
  }

  sealed interface Figure {}

  record Circle(double radius) implements Figure {}

  record Dot() implements Figure {}

  record Group(List<Figure> figures) implements Figure {}

  enum Arrow implements Figure {
    LEFT,
    RIGHT {}
  }

  enum Blank implements Figure {
    INSTANCE
  }

  record Tree(String name, List<Tree> children, @Nullable Tree twin) {}

  record Page<T>(List<T> items, Optional<T> first) {}

  /** A concrete class with a subclass, which makes it an open union. */
  class Pet {
    public final String name;

    Pet(String name) {
      this.name = name;
    }
  }

  final class Dog extends Pet {
    public int tricks;

    Dog(String name) {
      super(name);
    }
  }
}
