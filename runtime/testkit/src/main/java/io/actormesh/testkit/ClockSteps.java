package io.actormesh.testkit;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One advance of the application clock. It stops at each time at which a task is due, because a
 * single jump would coalesce the deliveries of a periodic reminder. Not thread-safe.
 */
final class ClockSteps {

  static final int MAX_STEPS = 1000;

  /** The number of consecutive failures of one task, during one advance, that ends the advance. */
  static final int MAX_FAILURES = 20;

  /** The limit keeps the times within the range of the databases' timestamps. */
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);

  private final ApplicationClock clock;
  private final Supplier<List<ScheduledTask>> poll;
  private final ConditionWait waiter;
  private final BooleanSupplier outage;

  /** The lowest failure count of each task, which excludes the failures before this advance. */
  private final Map<String, Integer> lowestFailures = new HashMap<>();

  private List<ScheduledTask> tasks = List.of();

  /**
   * Creates an advance without starting it.
   *
   * @param poll returns the pending tasks, and starts the due ones
   * @param outage returns whether handlers are meant to keep failing
   */
  ClockSteps(
      ApplicationClock clock,
      Supplier<List<ScheduledTask>> poll,
      ConditionWait waiter,
      BooleanSupplier outage) {
    this.outage = outage;
    this.clock = clock;
    this.poll = poll;
    this.waiter = waiter;
  }

  /** Advances the clock, and returns when no task is due. Blocks. */
  void advance(Duration duration) {
    if (duration.isNegative() || duration.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException(
          "duration: " + duration + " (expected: 0 to " + MAX_DURATION.toDays() + " days)");
    }
    // The duration starts after the current work, so that it covers the reminders of that work.
    awaitIdle();
    Instant target = clock.instant().plus(duration);
    for (int steps = 0; ; steps++) {
      Duration remaining = Duration.between(clock.instant(), target);
      // The database's clock can differ from this one, so a task counts if either reaches it.
      Optional<ScheduledTask> next =
          tasks.stream()
              .filter(task -> !task.due().isAfter(target) || task.delay().compareTo(remaining) <= 0)
              .min(Comparator.comparing(task -> delay(task, duration, remaining)));
      if (next.isEmpty()) {
        clock.advance(remaining);
        return;
      }
      if (steps == MAX_STEPS) {
        throw tooManySteps(duration, remaining, next.get());
      }
      clock.advance(delay(next.get(), duration, remaining));
      awaitIdle();
    }
  }

  /**
   * Returns the time until a task runs. An outage spaces out the retries, which would otherwise
   * take one step each.
   */
  private Duration delay(ScheduledTask task, Duration duration, Duration remaining) {
    if (task.failures() == 0 || !outage.getAsBoolean()) {
      return task.delay();
    }
    Duration spacing =
        Duration.ofMillis(
            Math.min(
                remaining.toMillis(), Math.max(1000, duration.minus(remaining).toMillis() / 10)));
    return spacing.compareTo(task.delay()) > 0 ? spacing : task.delay();
  }

  private void awaitIdle() {
    waiter.await(
        "the due reminders and events",
        () -> {
          tasks = poll.get();
          tasks.forEach(this::requireProgress);
          return tasks.stream().filter(ScheduledTask::isDue).findFirst().map(this::describe);
        });
  }

  private void requireProgress(ScheduledTask task) {
    int lowest = lowestFailures.merge(task.name(), task.failures(), Math::min);
    if (task.failures() - lowest >= MAX_FAILURES && !outage.getAsBoolean()) {
      throw new AssertionError(
          "Failed to advance the clock, because a handler keeps failing: "
              + describe(task)
              + ". Fix the handler, or use advanceThroughOutage if the failure is intended");
    }
  }

  private String describe(ScheduledTask task) {
    if (task.failures() == 0) {
      return task.name() + " is pending";
    }
    // Only the node that sends a reminder knows its error.
    return task.name()
        + " has failed "
        + task.failures()
        + " times"
        + tasks.stream()
            .filter(other -> other.name().equals(task.name()) && !other.error().isEmpty())
            .map(other -> " (last failure: " + other.error() + ")")
            .findFirst()
            .orElse("");
  }

  private AssertionError tooManySteps(Duration duration, Duration remaining, ScheduledTask next) {
    return new AssertionError(
        "Failed to advance the clock by "
            + duration
            + " within "
            + MAX_STEPS
            + " steps: "
            + remaining
            + " remain, and "
            + describe(next)
            + ". Cancel the periodic reminders that the test does not need, or call advance"
            + " several times");
  }
}
