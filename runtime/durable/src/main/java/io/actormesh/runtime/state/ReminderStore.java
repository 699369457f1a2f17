package io.actormesh.runtime.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Persistent storage for the reminders of keyed services. All methods block, and throw an exception
 * if the store is unavailable.
 */
public interface ReminderStore extends AutoCloseable {

  /** The size of the messages at which a result ends, even if it has fewer rows than its limit. */
  int PAGE_BYTES = 4 << 20;

  /**
   * A pending one-time, periodic or calendar reminder. Timestamps are in milliseconds since the
   * epoch, on the database's clock.
   *
   * @param key the key of the entity that owns the reminder
   * @param name identifies the reminder within its entity
   * @param dueMillis the time at which the reminder is due
   * @param everyMillis the interval between deliveries, or 0 for a one-time reminder. A calendar
   *     reminder stores the negated {@link #validFromMillis}
   * @param tryMillis the time of the next delivery attempt, which is later than the due time after
   *     a failure
   * @param failures the number of failed deliveries since the reminder became due
   * @param type the stored type of the message, such as {@code 1/cart/expire}. That of a calendar
   *     reminder starts with its {@link #calendarPrefix}, and that of a reminder in a lane is a
   *     {@link #typeInLane}
   */
  record StoredReminder(
      String service,
      String key,
      String name,
      long dueMillis,
      long everyMillis,
      long tryMillis,
      int failures,
      String type,
      ByteString message) {

    private static final String CALENDAR = "2/";

    /** The start of the type of a reminder in a lane. */
    public static final String IN_LANE = "3/";

    /** Returns a type that only the reminders of one lane have, so that an index groups them. */
    public static String typeInLane(String service, String lane, String messageType) {
      return IN_LANE + service + "/" + lane + ";" + messageType;
    }

    /**
     * Returns the start of a calendar reminder's type. A release without calendar reminders finds
     * no message for such a type, so it retries the reminder and never deletes it.
     */
    public static String calendarPrefix(String schedule) {
      return CALENDAR + schedule + ";";
    }

    /** Returns the schedule of a calendar reminder, or an empty string for any other. */
    public String schedule() {
      return everyMillis < 0 && type.startsWith(CALENDAR)
          ? type.substring(CALENDAR.length(), type.indexOf(';'))
          : "";
    }

    /** Returns the type without a schedule or a lane. */
    public String messageType() {
      return schedule().isEmpty() && !type.startsWith(IN_LANE)
          ? type
          : type.substring(type.lastIndexOf(';') + 1);
    }

    /**
     * Returns the time before which the clock shows that a calendar reminder's due time was
     * computed by a clock that was ahead.
     */
    public long validFromMillis() {
      return -everyMillis;
    }

    /** Returns a copy of this calendar reminder for another occurrence. */
    public StoredReminder onCalendar(long nextDueMillis, long validFromMillis) {
      return new StoredReminder(
          service, key, name, nextDueMillis, -validFromMillis, nextDueMillis, 0, type, message);
    }

    /** Returns a copy of this reminder with a new due time, attempt time and failure count. */
    public StoredReminder rescheduled(long nextDueMillis, long nextTryMillis, int failureCount) {
      return new StoredReminder(
          service,
          key,
          name,
          nextDueMillis,
          everyMillis,
          nextTryMillis,
          failureCount,
          type,
          message);
    }
  }

  /** Returns the time on the database's clock, in milliseconds since the epoch. */
  long currentTimeMillis();

  /** Stores a reminder, replacing any reminder of the same entity with the same name. */
  void put(StoredReminder reminder);

  /**
   * Stores a calendar reminder. If it replaces one with the same schedule, it keeps that one's
   * times and failures, so that no occurrence is skipped or repeated.
   */
  void putKeepingOccurrence(StoredReminder reminder);

  /** Deletes a reminder, and returns whether it existed. */
  @CanIgnoreReturnValue
  boolean remove(String service, String key, String name);

  /**
   * Returns reminders ordered by due time, with an empty message in place of one above 1 KiB. Of
   * all entities, only the 10,000 reminders with the earliest attempts are considered.
   *
   * @param key an entity key, or an empty string for all entities
   */
  List<StoredReminder> list(String service, String key, int limit);

  /**
   * Returns the reminders that became due within the given time range and have no failed
   * deliveries, newest first, up to {@link #PAGE_BYTES}.
   */
  List<StoredReminder> recentlyDue(String service, long afterMillis, long nowMillis, int limit);

  /**
   * Returns the number of reminders that were due before the given time, up to 100,000.
   *
   * @param latestTryMillis the latest time for which a delivery attempt can be scheduled; this
   *     bound lets the query use an index
   */
  long countDueBefore(String service, long dueMillis, long latestTryMillis);

  /**
   * Returns the reminders whose next delivery attempt is due, oldest first, up to {@link
   * #PAGE_BYTES}.
   */
  List<StoredReminder> findDue(String service, long nowMillis, int limit);

  /**
   * A step of a round through the lanes of a service.
   *
   * @param next the position at which the round continues, or an empty string at its end
   */
  record LaneTurns(List<StoredReminder> due, String next) {}

  /**
   * Returns the oldest few due reminders of each of the next lanes. Its cost does not depend on the
   * size of a lane. It needs the tables of consumers.
   *
   * @param from the position that the previous step has returned, or an empty string
   */
  LaneTurns findDueInLanes(String service, String from, long nowMillis, int limit);

  /**
   * Returns the periodic reminders that are due more than one interval after the given time, the
   * calendar reminders that are not yet valid at it, and the reminders whose retry is more than the
   * maximum backoff after it. Reads all of the service's future reminders.
   */
  List<StoredReminder> findScheduledAhead(
      String service, long nowMillis, long maxBackoffMillis, int limit);

  /**
   * Reschedules or deletes a reminder, unless it has been replaced or removed since it was read.
   *
   * @param next the rescheduled reminder, or null to delete the reminder
   */
  void compareAndSet(StoredReminder reminder, @Nullable StoredReminder next);

  /**
   * Acts like {@link #compareAndSet}, but may share a statement with concurrent calls. It either
   * blocks, or leaves the change to another caller's thread.
   */
  CompletionStage<?> compareAndSetInBatch(StoredReminder reminder, @Nullable StoredReminder next);

  /**
   * Stores reminders of one service, and returns the reminders that their keys had before.
   *
   * @param limit the number of reminders for each key after which the result may end
   */
  List<StoredReminder> exchange(List<StoredReminder> reminders, int limit);

  /**
   * Returns the time of a service's earliest attempt as of about a second ago, which is {@link
   * Long#MAX_VALUE} without reminders, or empty if it is unknown. Does not block.
   */
  OptionalLong earliestAttempt(String service);

  /** Returns a future that completes when {@link #earliestAttempt} has next been updated. */
  CompletableFuture<?> nextUpdate();

  /**
   * The bounds of a service's reminders.
   *
   * @param earliestDue the earliest due time, for {@link #countDueBefore}
   * @param latestStart the latest time at which an interval or a backoff can have started, for
   *     {@link #findScheduledAhead}
   * @param coveredUntil the attempt time from which reminders are omitted because there are too
   *     many, or {@link Long#MAX_VALUE}
   */
  record Bounds(long earliestDue, long latestStart, long coveredUntil) {
    public boolean isComplete() {
      return coveredUntil == Long.MAX_VALUE;
    }
  }

  /**
   * Returns the bounds as of up to 10 seconds ago, or empty if they are unknown. Does not block.
   */
  Optional<Bounds> bounds(String service, long maxBackoffMillis);

  /** Closes the connections that have recently been unnecessary. */
  void trim();

  /** Closes the store's database connections. */
  @Override
  void close();
}
