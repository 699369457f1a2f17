package io.actormesh.runtime.reminder;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarScheduleTest {

  /** Returns the next occurrences of a stored schedule as local times with their offsets. */
  private static List<String> next(int count, String stored, String after) {
    CalendarSchedule schedule = CalendarSchedule.parse(stored);
    ZoneId zone = ZoneId.of(stored.substring(stored.lastIndexOf(' ') + 1));
    return Stream.iterate(OffsetDateTime.parse(after).toInstant(), schedule::next)
        .skip(1)
        .limit(count)
        .map(instant -> OffsetDateTime.ofInstant(instant, zone).toString())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"daily 02:30", "30 2 * * *"})
  void skippedTimeOccursAtTheEndOfTheGap(String times) {
    assertThat(next(3, times + " Europe/Berlin", "2024-03-30T00:00Z"))
        .containsExactly(
            "2024-03-30T02:30+01:00", "2024-03-31T03:00+02:00", "2024-04-01T02:30+02:00");
  }

  @Test
  void allTimesInAGapAndAtItsEndAreOneOccurrence() {
    assertThat(next(3, "*/20 * * * * America/New_York", "2024-03-10T01:30-05:00"))
        .containsExactly(
            "2024-03-10T01:40-05:00", "2024-03-10T03:00-04:00", "2024-03-10T03:20-04:00");
  }

  @ParameterizedTest
  @ValueSource(strings = {"daily 02:30", "30 2 * * *"})
  void repeatedTimeOccursOnlyTheFirstTime(String times) {
    String stored = times + " Europe/Berlin";
    assertThat(next(2, stored, "2024-10-26T12:00Z"))
        .containsExactly("2024-10-27T02:30+02:00", "2024-10-28T02:30+01:00");
    assertThat(next(1, stored, "2024-10-27T02:10+01:00")).containsExactly("2024-10-28T02:30+01:00");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "*/1", "0-23", "0-11,12-23"})
  void expressionForEveryHourAlsoMatchesTheRepeatedHour(String hours) {
    assertThat(next(3, "0 " + hours + " * * * Europe/Berlin", "2024-10-27T01:30+02:00"))
        .containsExactly(
            "2024-10-27T02:00+02:00", "2024-10-27T02:00+01:00", "2024-10-27T03:00+01:00");
    assertThat(next(2, "0 */2 * * * Europe/Berlin", "2024-10-27T01:30+02:00"))
        .containsExactly("2024-10-27T02:00+02:00", "2024-10-27T04:00+01:00");
  }

  @Test
  void shiftsOfHalfAnHourAtMidnightAndOfADayFollowTheSameRules() {
    assertThat(next(2, "daily 02:15 Australia/Lord_Howe", "2024-10-05T12:00+10:30"))
        .containsExactly("2024-10-06T02:30+11:00", "2024-10-07T02:15+11:00");
    assertThat(next(2, "45 1 * * * Australia/Lord_Howe", "2024-04-06T12:00+11:00"))
        .containsExactly("2024-04-07T01:45+11:00", "2024-04-08T01:45+10:30");
    assertThat(next(3, "45 * * * * Australia/Lord_Howe", "2024-04-07T01:00+11:00"))
        .containsExactly(
            "2024-04-07T01:45+11:00", "2024-04-07T01:45+10:30", "2024-04-07T02:45+10:30");
    assertThat(next(1, "0 0 * * SUN America/Sao_Paulo", "2018-11-01T00:00Z"))
        .containsExactly("2018-11-04T01:00-02:00");
    assertThat(next(2, "daily 09:00 Pacific/Apia", "2011-12-29T12:00-10:00"))
        .containsExactly("2011-12-31T00:00+14:00", "2011-12-31T09:00+14:00");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 0 13 * FRI | 2024-02-02 2024-02-09 2024-02-13 2024-02-16",
        "0 0 */10 * 1 | 2024-02-01 2024-02-05 2024-02-11 2024-02-12",
        "0 0 * * sun-mon | 2024-02-04 2024-02-05 2024-02-11 2024-02-12",
        "0 0 * * 6-7 | 2024-02-03 2024-02-04 2024-02-10 2024-02-11",
        "0 0 31 * * | 2024-03-31 2024-05-31 2024-07-31 2024-08-31",
        "0 0 29 FEB * | 2024-02-29 2028-02-29 2032-02-29 2036-02-29"
      })
  void dayMatchesEitherRestrictedField(String expression, String days) {
    assertThat(next(4, expression + " Asia/Kathmandu", "2024-01-31T12:00Z"))
        .map(time -> time.replace("T00:00+05:45", ""))
        .containsExactly(days.split(" ", -1));
  }

  @Test
  void occurrenceIsStrictlyLaterAndKeepsItsSeconds() {
    Instant nine = Instant.parse("2024-01-01T09:00:00Z");
    var cron = CalendarSchedule.cron(" 0\t9  * * * ", UTC);
    assertThat(cron).hasToString("0 9 * * * Z");
    assertThat(cron.next(nine.minusMillis(1))).isEqualTo(nine);
    assertThat(cron.next(nine)).isEqualTo("2024-01-02T09:00:00Z");
    var daily = CalendarSchedule.daily(LocalTime.of(9, 0, 30, 1_000_999), UTC);
    assertThat(CalendarSchedule.parse(daily.toString()).next(nine))
        .isEqualTo(nine.plusMillis(30_001));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "@daily",
        "0 9 * *",
        "0 0 9 * * *",
        "0 9 ? * MON",
        "60 * * * *",
        "0 24 * * *",
        "0 0 0 * *",
        "0 0 * 13 *",
        "0 0 * * 8",
        "*/0 * * * *",
        "0 22-2 * * *",
        "0 0 L * *",
        "0 0 * * MONDAY",
        "0 0|1 * * *",
        "0,,1 * * * *",
        "0, * * * *",
        "1-2-3 * * * *",
        "*/2/3 * * * *",
        "*5 * * * *",
        "5- * * * *",
        "-5 * * * *",
        "0 0 1W * *",
        "0 0 * * 5L",
        "0 0 * MON *",
        "0 0 * * JAN",
        "99999999999 * * * *"
      })
  void invalidExpressionIsRejected(String expression) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CalendarSchedule.cron(expression, UTC))
        .withMessageContainingAll("'" + expression + "'", "0 9 * * MON-FRI");
  }

  @Test
  void expressionThatNeverMatchesOrIsTooLongIsRejected() {
    for (String expression : List.of("0 0 30 2 *", "0 0 31 APR,JUN *")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> CalendarSchedule.cron(expression, UTC))
          .withMessageContaining("never matches");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CalendarSchedule.cron("1,".repeat(50) + "1 * * * *", UTC))
        .withMessageContaining("at most 100");
  }
}
