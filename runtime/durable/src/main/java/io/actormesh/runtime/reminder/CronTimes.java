package io.actormesh.runtime.reminder;

import static java.time.ZoneOffset.UTC;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The local times that match a cron expression. They are passed to the library as UTC, because
 * {@link CalendarSchedule} applies the rules for daylight saving changes. Immutable.
 */
final class CronTimes {

  /** The limit that leaves room for the zone and the message's name in the stored type. */
  private static final int MAX_LENGTH = 100;

  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
  private static final LocalDateTime ANY_MIDNIGHT = LocalDateTime.of(2000, 1, 1, 0, 0);

  private final String expression;
  private final ExecutionTime times;

  /** Parses an expression, or throws an {@link IllegalArgumentException}. */
  CronTimes(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "expression: " + text.length() + " characters (expected: at most " + MAX_LENGTH + ")");
    }
    expression = text.strip().replaceAll("\\s+", " ").toUpperCase(Locale.ROOT);
    if (!expression.matches("([0-9A-Z*,/-]+ ){4}[0-9A-Z*,/-]+")) {
      throw invalid(text, "is not in the format of crontab");
    }
    try {
      // The library reads SUN as 7, with which no range can start.
      times = ExecutionTime.forCron(PARSER.parse(expression.replaceAll("SUN-(?!SUN)", "0-")));
    } catch (RuntimeException e) {
      throw invalid(text, "is invalid: " + e.getMessage());
    }
    if (find(ANY_MIDNIGHT).isEmpty()) {
      throw invalid(text, "never matches, because its months have no such day");
    }
  }

  private static IllegalArgumentException invalid(String text, String problem) {
    return new IllegalArgumentException(
        "expression: '"
            + text
            + "' "
            + problem
            + " (expected: minute, hour, day of month, month and day of week, as in '0 9 * * MON-FRI')");
  }

  /** Returns the first match that is not before the given time. */
  LocalDateTime firstFrom(LocalDateTime start) {
    return find(start).orElseThrow();
  }

  private Optional<LocalDateTime> find(LocalDateTime start) {
    return times
        .nextExecution(start.minusNanos(1).truncatedTo(ChronoUnit.MINUTES).atZone(UTC))
        .map(ZonedDateTime::toLocalDateTime);
  }

  /** Returns whether the hour field matches all 24 hours. */
  boolean matchesEveryHour() {
    var hours = new CronTimes("0 " + expression.split(" ", -1)[1] + " * * *");
    return IntStream.range(0, 24)
        .mapToObj(ANY_MIDNIGHT::plusHours)
        .allMatch(hour -> hours.firstFrom(hour).equals(hour));
  }

  @Override
  public String toString() {
    return expression;
  }
}
