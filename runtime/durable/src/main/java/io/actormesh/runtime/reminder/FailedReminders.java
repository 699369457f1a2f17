package io.actormesh.runtime.reminder;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aggregates failed reminder deliveries and logs at most one line every 10 seconds. Thread-safe.
 */
final class FailedReminders {

  private static final Logger LOG = LoggerFactory.getLogger(ReminderSender.class);

  private static final long LOG_INTERVAL_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private int count;
  private String lastFailure = "";
  private long lastLogMillis;

  synchronized void add(StoredReminder reminder, Throwable cause) {
    count++;
    lastFailure =
        reminder.name() + " for " + reminder.service() + " " + reminder.key() + ": " + cause;
  }

  synchronized void logIfDue(long nowMillis) {
    if (count > 0 && nowMillis - lastLogMillis >= LOG_INTERVAL_MILLIS) {
      LOG.warn(
          "Failed to deliver {} reminder(s); delivery will be retried. Last failure: {}",
          count,
          lastFailure);
      count = 0;
      lastLogMillis = nowMillis;
    }
  }
}
