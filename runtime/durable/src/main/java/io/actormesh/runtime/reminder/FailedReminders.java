package io.actormesh.runtime.reminder;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aggregates failed reminder deliveries and logs at most one line every 10 seconds. Thread-safe.
 */
final class FailedReminders {

  private static final Logger LOG = LoggerFactory.getLogger(ReminderSender.class);

  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Ticker ticker;

  @GuardedBy("this") private int count;

  @GuardedBy("this") private String lastFailure = "";

  @GuardedBy("this") private long lastLogNanos;

  FailedReminders(Ticker ticker) {
    this.ticker = ticker;
    this.lastLogNanos = ticker.nowNanos() - LOG_INTERVAL_NANOS;
  }

  synchronized void add(StoredReminder reminder, Throwable cause) {
    count++;
    lastFailure =
        reminder.name() + " for " + reminder.service() + " " + reminder.key() + ": " + cause;
  }

  /** Returns the last failure with the name of its reminder, or an empty string. */
  synchronized String last() {
    return lastFailure;
  }

  synchronized void logIfDue() {
    long nowNanos = ticker.nowNanos();
    if (count > 0 && nowNanos - lastLogNanos >= LOG_INTERVAL_NANOS) {
      LOG.warn(
          "Failed to deliver {} reminder(s); delivery will be retried. Last failure: {}",
          count,
          lastFailure);
      count = 0;
      lastLogNanos = nowNanos;
    }
  }
}
