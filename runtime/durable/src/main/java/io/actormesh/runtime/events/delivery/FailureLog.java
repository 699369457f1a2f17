package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one kind of failure of a consumer at most once every 10 seconds. Thread-safe. */
final class FailureLog {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryEngine.class);

  private static final int MAX_DESCRIPTION_LENGTH = 1000;

  private final String consumer;
  private final Ticker ticker;
  private final LogThrottle throttle;

  FailureLog(String consumer, Ticker ticker) {
    this.consumer = consumer;
    this.ticker = ticker;
    this.throttle = new LogThrottle(Duration.ofSeconds(10), ticker.nowNanos());
  }

  /**
   * Logs a failure, unless one was logged recently.
   *
   * @param action the failed action, such as "store acknowledgements"
   */
  void log(String action, Throwable failure) {
    long earlier = throttle.tryAcquire(ticker.nowNanos());
    if (earlier < 0) {
      return;
    }
    LOG.warn(
        "Consumer {} failed to {} and will retry ({} more failures since the last message)",
        consumer,
        printable(action),
        earlier,
        StageFailures.unwrap(failure));
  }

  /** Returns a description of a failure that every database can store. */
  static String describe(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    String text;
    try {
      text = String.valueOf(cause.toString());
    } catch (RuntimeException e) {
      text = cause.getClass().getName();
    }
    return printable(text);
  }

  private static String printable(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(MAX_DESCRIPTION_LENGTH)
        .forEach(c -> line.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
    return line.toString();
  }
}
