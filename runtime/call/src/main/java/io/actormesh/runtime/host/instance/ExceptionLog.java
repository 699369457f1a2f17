package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Logs the exceptions of one service. Clients can provoke them at any rate, so each kind is logged
 * at most once in 10 seconds. A kind is an exception class and the line that threw it. Thread-safe.
 */
public final class ExceptionLog {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ExceptionLog.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int MAX_KINDS = 64;

  private final Map<String, LogThrottle> kinds = new HashMap<>();
  private final Ticker ticker;

  public ExceptionLog(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Logs an exception with its stack trace, unless one of its kind was logged recently. */
  public void log(String message, Throwable cause) {
    StackTraceElement[] stack = cause.getStackTrace();
    long omitted = tryLog(cause.getClass().getName() + (stack.length == 0 ? "" : stack[0]));
    if (omitted == 0) {
      LOG.error("{}.", message, cause);
    } else if (omitted > 0) {
      LOG.error("{}. {} similar exceptions were not logged.", message, omitted, cause);
    }
  }

  /** Returns whether the service has had no exception. */
  public synchronized boolean isEmpty() {
    return kinds.isEmpty();
  }

  /** Returns the number of omitted exceptions of a kind, or -1 if this one is omitted too. */
  synchronized long tryLog(String name) {
    long now = ticker.nowNanos();
    String key = kinds.size() < MAX_KINDS || kinds.containsKey(name) ? name : "";
    return kinds.computeIfAbsent(key, any -> new LogThrottle(INTERVAL, now)).tryAcquire(now);
  }
}
