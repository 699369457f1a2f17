package io.actormesh.runtime.reminder;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.Bounds;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Corrects the reminders of a service that were scheduled by a clock that was ahead, such as a
 * database clock that has since been set back. Thread-safe.
 *
 * <p>A periodic reminder has no initial delay other than its interval, so it is never legitimately
 * due more than one interval from now. Likewise, a retry is never further away than the maximum
 * backoff. A calendar reminder stores the time from which its due time is valid. The due time of a
 * one-time reminder is the application's choice, and is never changed.
 */
final class ScheduleRepair {

  private static final Logger LOG = LoggerFactory.getLogger(ReminderSender.class);

  /** The tolerance for the difference between synchronized clocks. */
  private static final long TOLERANCE_MILLIS = 1000;

  private static final int BATCH_SIZE = 1000;
  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * The pause after a scan, as a multiple of its duration. No index covers the condition, so a scan
   * reads all future reminders of the service, and must run less often if there are millions.
   */
  private static final int PAUSE_FACTOR = 100;

  /** The factor if the bounds of the earliest reminders are normal, but there are more. */
  private static final int UNSUSPECTED_PAUSE_FACTOR = 5000;

  private final String service;
  private final ReminderStore store;
  private final InstantSource clock;
  private final Ticker ticker;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile long nextScanNanos;
  private volatile long nextUnsuspectedScanNanos;
  private volatile boolean failing;

  ScheduleRepair(String service, ReminderStore store, InstantSource clock, Ticker ticker) {
    this.service = service;
    this.store = store;
    this.clock = clock;
    this.ticker = ticker;
    this.nextScanNanos = ticker.nowNanos();
    this.nextUnsuspectedScanNanos = nextScanNanos;
  }

  /** Starts a scan on the executor, if one is due, none is running, and it can find a reminder. */
  void startIfDue(Executor blocking, Optional<Bounds> bounds) {
    Optional<Bounds> normal =
        bounds.filter(it -> it.latestStart() <= clock.millis() + TOLERANCE_MILLIS);
    if (normal.filter(Bounds::isComplete).isPresent()) {
      return;
    }
    long dueNanos = normal.isPresent() ? nextUnsuspectedScanNanos : nextScanNanos;
    if (ticker.nowNanos() - dueNanos >= 0 && running.compareAndSet(false, true)) {
      blocking.execute(this::scan);
    }
  }

  private void scan() {
    long startNanos = ticker.nowNanos();
    try {
      if (correctBatch() == 0) {
        pause(startNanos);
      }
      failing = false;
    } catch (RuntimeException e) {
      pause(startNanos);
      if (!failing) {
        failing = true;
        LOG.warn("Failed to check the reminder times of {}; retrying: {}", service, e.toString());
      }
    } finally {
      running.set(false);
    }
  }

  private void pause(long startNanos) {
    long nowNanos = ticker.nowNanos();
    nextScanNanos = nowNanos + limit(PAUSE_FACTOR * (nowNanos - startNanos));
    nextUnsuspectedScanNanos = nowNanos + limit(UNSUSPECTED_PAUSE_FACTOR * (nowNanos - startNanos));
  }

  private static long limit(long pauseNanos) {
    return Math.max(MIN_PAUSE_NANOS, Math.min(MAX_PAUSE_NANOS, pauseNanos));
  }

  private int correctBatch() {
    List<StoredReminder> found =
        store.findScheduledAhead(
            service,
            clock.millis() + TOLERANCE_MILLIS,
            ReminderSender.MAX_BACKOFF.toMillis(),
            BATCH_SIZE);
    int count = 0;
    for (StoredReminder reminder : found) {
      // The clock is read again, because a slow query also finds reminders that were stored while
      // it ran.
      StoredReminder corrected = correct(reminder, clock.millis());
      if (!corrected.equals(reminder)) {
        store.compareAndSet(reminder, corrected);
        count++;
      }
    }
    if (count > 0) {
      LOG.warn(
          "Corrected {} reminder(s) of {} that were scheduled by a clock that was ahead of the"
              + " database's. Synchronize all nodes and the database server with NTP.",
          count,
          service);
    }
    return count;
  }

  private static StoredReminder correct(StoredReminder reminder, long nowMillis) {
    if (!reminder.schedule().isEmpty() && reminder.validFromMillis() > nowMillis) {
      return CalendarSchedule.parse(reminder.schedule()).advance(reminder, nowMillis);
    }
    long interval = reminder.everyMillis();
    if (interval > 0 && reminder.dueMillis() - interval > nowMillis) {
      return reminder.rescheduled(nowMillis + interval, nowMillis + interval, 0);
    }
    if (reminder.tryMillis() > nowMillis + ReminderSender.MAX_BACKOFF.toMillis()) {
      long tryMillis = Math.max(reminder.dueMillis(), nowMillis);
      return reminder.rescheduled(reminder.dueMillis(), tryMillis, reminder.failures());
    }
    return reminder;
  }
}
