package io.actormesh.runtime.codec.value;

import static java.util.Map.entry;

import io.actormesh.runtime.codec.Shop.Cash;
import io.actormesh.runtime.codec.Shop.Color;
import io.actormesh.runtime.codec.Shop.CreditCard;
import io.actormesh.runtime.codec.Shop.Line;
import io.actormesh.runtime.codec.Shop.Payment;
import io.actormesh.runtime.codec.Shop.Tree;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sample values of every type that the first release supports in messages. */
public final class Carried {
  public static final Operation<Command> OPERATION =
      ServiceContract.of("carried", Command.class).operations().get(0);

  static final Map<String, Object> VALUES =
      new LinkedHashMap<>(
          Map.ofEntries(
              entry("flag", true),
              entry("tiny", (byte) -3),
              entry("little", (short) 300),
              entry("normal", -70_000),
              entry("big", 1L << 40),
              entry("rough", 1.5f),
              entry("fine", -0.1),
              entry("letter", 'ä'),
              entry("text", "Grüße 😀"),
              entry("huge", new BigInteger("123456789012345678901234567890")),
              entry("exact", new BigDecimal("-12.340")),
              entry("id", new UUID(1, -2)),
              entry("instant", Instant.ofEpochSecond(1_700_000_000L, 5)),
              entry("duration", Duration.ofMillis(-1500)),
              entry("period", Period.of(1, 2, 3)),
              entry("date", LocalDate.of(2024, 2, 29)),
              entry("time", LocalTime.of(9, 30)),
              entry("dateTime", LocalDateTime.of(2024, 2, 29, 9, 30, 1)),
              entry("offsetTime", OffsetTime.of(9, 30, 0, 0, ZoneOffset.UTC)),
              entry("offsetDateTime", OffsetDateTime.parse("2024-02-29T09:30+01:00")),
              entry("zoned", ZonedDateTime.parse("2024-02-29T09:30+01:00[Europe/Berlin]")),
              entry("year", Year.of(2024)),
              entry("yearMonth", YearMonth.of(2024, 2)),
              entry("monthDay", MonthDay.of(2, 29)),
              entry("zone", ZoneId.of("Europe/Berlin")),
              entry("offset", ZoneOffset.ofHours(-5)),
              entry("bytes", new byte[] {1, -1}),
              entry("letters", new char[] {'a', 'ä'}),
              entry("numbers", new int[] {1, -2}),
              entry("flags", new boolean[] {true, false}),
              entry("doubles", new double[] {0.5}),
              entry("color", Color.GREEN),
              entry("line", new Line("bolt", 2, BigDecimal.ONE)),
              entry("payment", new CreditCard("4711", YearMonth.of(2030, 1))),
              entry("maybe", Optional.of("yes")),
              entry("list", List.of(Optional.of(1), Optional.empty())),
              entry("set", Set.of(Color.BLUE)),
              entry("tree", new Tree("a", List.of(), Optional.empty())),
              entry("byText", Map.of("a", new Cash())),
              entry("byNumber", Map.of(-7L, "seven")),
              entry("byDecimal", Map.of(new BigDecimal("1.50"), 1)),
              entry("byId", Map.of(new UUID(3, 4), 1)),
              entry("byColor", Map.of(Color.RED, 1))));

  private Carried() {}

  public sealed interface Command {}

  // Array components are intentional, because the codecs support them.
  @SuppressWarnings("ArrayRecordComponent")
  record Everything(
      @Nullable Boolean flag,
      @Nullable Byte tiny,
      @Nullable Short little,
      @Nullable Integer normal,
      @Nullable Long big,
      @Nullable Float rough,
      @Nullable Double fine,
      @Nullable Character letter,
      @Nullable String text,
      @Nullable BigInteger huge,
      @Nullable BigDecimal exact,
      @Nullable UUID id,
      @Nullable Instant instant,
      @Nullable Duration duration,
      @Nullable Period period,
      @Nullable LocalDate date,
      @Nullable LocalTime time,
      @Nullable LocalDateTime dateTime,
      @Nullable OffsetTime offsetTime,
      @Nullable OffsetDateTime offsetDateTime,
      @Nullable ZonedDateTime zoned,
      @Nullable Year year,
      @Nullable YearMonth yearMonth,
      @Nullable MonthDay monthDay,
      @Nullable ZoneId zone,
      @Nullable ZoneOffset offset,
      byte @Nullable [] bytes,
      char @Nullable [] letters,
      int @Nullable [] numbers,
      boolean @Nullable [] flags,
      double @Nullable [] doubles,
      @Nullable Color color,
      @Nullable Line line,
      @Nullable Payment payment,
      Optional<String> maybe,
      List<Optional<Integer>> list,
      Set<Color> set,
      @Nullable Tree tree,
      Map<String, Payment> byText,
      Map<Long, String> byNumber,
      Map<BigDecimal, Integer> byDecimal,
      Map<UUID, Integer> byId,
      Map<Color, Integer> byColor)
      implements Command {}

  /** Returns a message in which only the named field is set. */
  public static Command message(String name) {
    List<CompositeShape.Component> components = OPERATION.message().components();
    @Nullable Object[] fields = new @Nullable Object[components.size()];
    for (int i = 0; i < fields.length; i++) {
      CompositeShape.Component component = components.get(i);
      fields[i] =
          component.name().equals(name)
              ? VALUES.get(name)
              : AbsentValues.defaultValue(component.shape());
    }
    return OPERATION.create(fields, null);
  }
}
