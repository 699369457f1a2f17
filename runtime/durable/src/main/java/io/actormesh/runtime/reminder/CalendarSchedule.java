package io.actormesh.runtime.reminder;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The instants at which a reminder recurs by the local time of a zone. Immutable.
 *
 * <p>The local times that a change of the zone's offset skips occur once, at the end of the gap. A
 * repeated local time occurs only the first time, unless the schedule matches every hour.
 */
final class CalendarSchedule {

  private static final String DAILY = "daily ";

  /**
   * How far the clock can be set back without moving a due time, which would repeat occurrences.
   * After a larger correction, the reminder would otherwise be silent for that long.
   */
  private static final long MAX_SETBACK_MILLIS = Duration.ofHours(1).toMillis();

  private final String text;
  private final ZoneRules rules;

  /** Returns the first matching local time that is not before its argument. */
  private final UnaryOperator<LocalDateTime> firstFrom;

  private final BooleanSupplier matchesEveryHour;

  private CalendarSchedule(
      String times,
      ZoneId zone,
      UnaryOperator<LocalDateTime> firstFrom,
      BooleanSupplier matchesEveryHour) {
    this.rules = requireNonNull(zone, "zone").getRules();
    this.text = times + " " + zone.getId();
    this.firstFrom = firstFrom;
    this.matchesEveryHour = matchesEveryHour;
  }

  static CalendarSchedule daily(LocalTime time, ZoneId zone) {
    LocalTime stored = requireNonNull(time, "time").truncatedTo(ChronoUnit.MILLIS);
    return new CalendarSchedule(
        DAILY + stored,
        zone,
        start -> start.with(stored).plusDays(start.toLocalTime().isAfter(stored) ? 1 : 0),
        () -> false);
  }

  static CalendarSchedule cron(String expression, ZoneId zone) {
    CronTimes times = new CronTimes(requireNonNull(expression, "expression"));
    return new CalendarSchedule(times.toString(), zone, times::firstFrom, times::matchesEveryHour);
  }

  /** Reads the output of {@link #toString}. */
  static CalendarSchedule parse(String text) {
    int end = text.lastIndexOf(' ');
    ZoneId zone = ZoneId.of(text.substring(end + 1));
    return text.startsWith(DAILY)
        ? daily(LocalTime.parse(text.substring(DAILY.length(), end)), zone)
        : cron(text.substring(0, end), zone);
  }

  /** Returns a reminder that is due at the first occurrence after the given time. */
  StoredReminder advance(StoredReminder reminder, long afterMillis) {
    return reminder.onCalendar(
        next(Instant.ofEpochMilli(afterMillis)).toEpochMilli(), afterMillis - MAX_SETBACK_MILLIS);
  }

  /** Returns the first occurrence after an instant. */
  Instant next(Instant after) {
    // Each iteration searches a period in which the offset is constant.
    for (Instant from = after.plusMillis(1); ; ) {
      Instant match = firstFrom.apply(localStart(from)).toInstant(rules.getOffset(from));
      ZoneOffsetTransition end = rules.nextTransition(from);
      if (end == null || match.isBefore(end.getInstant())) {
        return match.isBefore(from) ? from : match;
      }
      from = end.getInstant();
    }
  }

  /** Returns the earliest local time that can occur at or after an instant. */
  private LocalDateTime localStart(Instant from) {
    LocalDateTime local = LocalDateTime.ofInstant(from, rules.getOffset(from));
    ZoneOffsetTransition last = rules.previousTransition(from.plusNanos(1));
    if (last == null) {
      return local;
    }
    boolean endsGap = last.isGap() && last.getInstant().equals(from);
    boolean repeats = local.isBefore(last.getDateTimeBefore());
    return endsGap || (repeats && !matchesEveryHour.getAsBoolean())
        ? last.getDateTimeBefore()
        : local;
  }

  /** Returns the stored form, such as {@code daily 09:00 Europe/Berlin}. */
  @Override
  public String toString() {
    return text;
  }
}
