package io.actormesh.runtime.entity;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * A pending reminder.
 *
 * @param interval the time between repetitions, or zero for a one-time or calendar reminder
 * @param schedule the schedule of a calendar reminder, such as {@code daily 09:00 Europe/Berlin} or
 *     {@code 0 9 * * MON-FRI UTC}, or an empty string
 * @param failures the number of failed deliveries since the reminder became due
 * @param type the manifest of the reminder's message, such as {@code 1/cart/expire}
 * @param readable false if the service does not know the message type, in which case the reminder
 *     can never be delivered
 */
public record EntityReminder(
    String key,
    String name,
    Instant due,
    Duration interval,
    String schedule,
    int failures,
    String type,
    boolean readable) {

  /** Accepts the reply of a node without calendar reminders, which has no schedule. */
  public EntityReminder {
    schedule = Objects.requireNonNullElse(schedule, "");
  }
}
