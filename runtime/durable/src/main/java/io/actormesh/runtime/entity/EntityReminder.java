package io.actormesh.runtime.entity;

import java.time.Duration;
import java.time.Instant;

/**
 * A pending reminder.
 *
 * @param interval the time between repetitions, or zero for a one-time reminder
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
    int failures,
    String type,
    boolean readable) {}
