package io.actormesh.runtime.state;

import java.time.Duration;
import java.time.Instant;

/**
 * A pending delivery of a reminder or an event, which the test kit must not skip when it advances
 * the {@link ApplicationClock}.
 *
 * @param name a description that is the same on all nodes and for all attempts
 * @param due the stored time of the next attempt
 * @param delay the time until that attempt on the clock that triggers it, which may be the
 *     database's. It is zero or negative if the task is due or running
 * @param failures the number of failed attempts
 * @param error the last failure, or an empty string if this node knows of none
 */
public record ScheduledTask(String name, Instant due, Duration delay, int failures, String error) {

  /** Returns a task that is due or running, and has not failed. */
  public static ScheduledTask running(String name) {
    return new ScheduledTask(name, Instant.EPOCH, Duration.ZERO, 0, "");
  }

  /** Returns whether the task is due or running. */
  public boolean isDue() {
    return delay.isNegative() || delay.isZero();
  }
}
