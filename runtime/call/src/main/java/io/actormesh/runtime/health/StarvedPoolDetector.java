package io.actormesh.runtime.health;

import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Detects a thread pool whose threads are all blocked or busy. Only one thread may call {@link
 * #poll}, but any thread may read the results.
 */
final class StarvedPoolDetector {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StarvedPoolDetector.class);

  private static final long WARN_THRESHOLD_NANOS = Duration.ofSeconds(1).toNanos();

  private final WatchedThreads threads;
  private final List<TaskLatencyProbe> probes;
  private volatile long waitedNanos;

  StarvedPoolDetector(WatchedThreads threads) {
    this.threads = threads;
    this.probes = threads.executors().stream().map(TaskLatencyProbe::new).toList();
  }

  /**
   * Polls the probes and logs a message when starvation starts or ends.
   *
   * @param elapsedNanos the time since the previous poll, capped to exclude JVM pauses
   */
  void poll(long elapsedNanos) {
    long previous = waitedNanos;
    long current = 0;
    for (TaskLatencyProbe probe : probes) {
      current = Math.max(current, probe.poll(elapsedNanos));
    }
    waitedNanos = current;
    if (current >= WARN_THRESHOLD_NANOS && previous < WARN_THRESHOLD_NANOS) {
      LOG.warn("{}", describe(current));
    } else if (current < WARN_THRESHOLD_NANOS && previous >= WARN_THRESHOLD_NANOS) {
      LOG.info(
          "The {} thread pool recovered after {} s of starvation",
          name(),
          previous / 1_000_000_000);
    }
  }

  WatchedThreads threads() {
    return threads;
  }

  String name() {
    return threads.name();
  }

  /** Returns how long the oldest pending probe task has been waiting for a thread. */
  long waitedNanos() {
    return waitedNanos;
  }

  /** Returns a warning if the pool is currently starved, or empty otherwise. */
  Optional<String> warning() {
    long waited = waitedNanos;
    return waited >= WARN_THRESHOLD_NANOS ? Optional.of(describe(waited)) : Optional.empty();
  }

  private String describe(long waited) {
    return String.format(
        Locale.ROOT,
        "The %s thread pool is starved (a task has been waiting for %.1f s): %s.",
        name(),
        waited / 1e9,
        threads.effect().get());
  }
}
