package io.actormesh.durable.views;

import io.actormesh.fixtures.Item;
import io.actormesh.runtime.view.View;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A row with a field of each column type. Every scalar field grows with the row's number. */
record TypedRow(
    int number,
    boolean positive,
    float ratio,
    double score,
    BigDecimal total,
    Duration took,
    UUID id,
    Instant placedAt,
    ZonedDateTime zoned,
    LocalDate day,
    LocalTime time,
    LocalDateTime local,
    Optional<DayOfWeek> weekday,
    List<Line> lines) {

  record Line(String text, int quantity) {}

  static final String GROUP = "typed";

  static final List<String> SORTABLE =
      List.of(
          "number",
          "ratio",
          "score",
          "total",
          "took",
          "id",
          "placedAt",
          "zoned",
          "day",
          "time",
          "local");

  static final View<TypedRow> VIEW = view();

  private static View<TypedRow> view() {
    View<TypedRow> view =
        View.of("typed-rows", 1, Item.CONTRACT, TypedRow.class)
            .fold(
                Item.Put.class,
                (row, event) ->
                    Optional.of(event.value())
                        .filter(put -> GROUP.equals(put.group()))
                        .map(Item.Put::order)
                        .map(order -> of(order.intValue())))
            .index("positive", "weekday");
    for (String field : SORTABLE) {
      view = view.index(field);
    }
    return view;
  }

  /** Returns the row for a number from -2 to 2. */
  static TypedRow of(int n) {
    Instant instant =
        Instant.parse("1600-02-03T04:05:06.123456789Z").plus(Duration.ofDays(n * 36_500L));
    return new TypedRow(
        n,
        n > 0,
        n / 3f,
        n == 2 ? Double.NaN : n / 3.0,
        new BigDecimal("19.90").multiply(BigDecimal.valueOf(n)),
        Duration.ofSeconds(n * 100L, 1),
        new UUID((n + 2L) * 0x3800_0000_0000_0000L, 1),
        instant,
        instant.atZone(ZoneId.of("Asia/Tokyo")),
        LocalDate.of(2020, 1, 10 + n),
        LocalTime.MAX.plusHours(n - 2L),
        LocalDateTime.of(2020, 3, 29, 2, 30).plusNanos(n * 1001L + 5000),
        n == 2 ? Optional.of(DayOfWeek.MONDAY) : Optional.empty(),
        List.of(new Line("tea \\u0000 \"'", n)));
  }
}
