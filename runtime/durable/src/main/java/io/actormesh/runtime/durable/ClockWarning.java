package io.actormesh.runtime.durable;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The warning about a node whose wall clock differs from the database's by more than 1 second. It
 * is logged at most once per minute. Only one thread at a time may call {@link #update}.
 */
final class ClockWarning {

  private static final Duration MAX_OFFSET = Duration.ofSeconds(1);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final Ticker ticker;
  private final Consumer<String> log;
  private long nextLogNanos;
  private volatile Optional<String> current = Optional.empty();

  ClockWarning(Ticker ticker, Consumer<String> log) {
    this.ticker = ticker;
    this.log = log;
    this.nextLogNanos = ticker.nowNanos();
  }

  /** Raises or clears the warning. A positive offset means that the node's clock is ahead. */
  void update(Duration offset) {
    if (offset.abs().compareTo(MAX_OFFSET) <= 0) {
      current = Optional.empty();
      return;
    }
    String message =
        String.format(
            Locale.ROOT,
            "The node's clock is %.1f s %s the database's clock (expected: within %d s). Reminders"
                + " are due by the database's clock, so times that this node computes for them are"
                + " off by that difference. Synchronize the node and the database server with NTP.",
            offset.abs().toMillis() / 1000.0,
            offset.isNegative() ? "behind" : "ahead of",
            MAX_OFFSET.toSeconds());
    current = Optional.of(message);
    long nowNanos = ticker.nowNanos();
    if (nowNanos - nextLogNanos >= 0) {
      nextLogNanos = nowNanos + LOG_INTERVAL.toNanos();
      log.accept(message);
    }
  }

  Optional<String> current() {
    return current;
  }
}
