package io.actormesh.runtime.logging;

import io.actormesh.runtime.time.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * A logger that writes on a background thread. An appender can block for any length of time, for
 * example when a container's log collector stalls, and membership, leases and stopping must go on
 * meanwhile. All instances share one thread, so their messages stay in order. This class is
 * thread-safe.
 */
public final class NonBlockingLogger {

  private static final int MAX_PENDING_MESSAGES = 4_096;
  private static final long FLUSH_TIMEOUT_MILLIS = 500;
  private static final AtomicLong DROPPED = new AtomicLong();
  private static final ThreadPoolExecutor WRITER = newWriter();

  private final Logger delegate;

  private NonBlockingLogger(Logger delegate) {
    this.delegate = delegate;
  }

  /**
   * Returns a logger with the name of the class. Its methods take SLF4J's format and arguments. The
   * arguments are formatted later, so they must not change.
   */
  public static NonBlockingLogger of(Class<?> type) {
    return new NonBlockingLogger(LoggerFactory.getLogger(type));
  }

  /**
   * Waits up to 500 ms until the pending messages have been written. The writer is a daemon thread,
   * so an exit of the JVM would lose them.
   */
  public static void flush() {
    flush(Duration.ofMillis(FLUSH_TIMEOUT_MILLIS));
  }

  /** Waits until the pending messages have been written, or the timeout has elapsed. */
  public static void flush(Duration timeout) {
    CountDownLatch written = new CountDownLatch(1);
    WRITER.execute(written::countDown);
    try {
      var unused = written.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public void debug(String format, @Nullable Object... arguments) {
    if (delegate.isDebugEnabled()) {
      write(() -> delegate.debug(format, arguments));
    }
  }

  public void info(String format, @Nullable Object... arguments) {
    write(() -> delegate.info(format, arguments));
  }

  public void warn(String format, @Nullable Object... arguments) {
    write(() -> delegate.warn(format, arguments));
  }

  public void error(String format, @Nullable Object... arguments) {
    write(() -> delegate.error(format, arguments));
  }

  private void write(Runnable message) {
    Map<String, String> context = MDC.getCopyOfContextMap();
    WRITER.execute(
        () -> {
          MDC.setContextMap(context == null ? Map.of() : context);
          long dropped = DROPPED.getAndSet(0);
          if (dropped > 0) {
            delegate.warn("Dropped {} log messages while the log output was blocked", dropped);
          }
          message.run();
        });
  }

  private static ThreadPoolExecutor newWriter() {
    ThreadPoolExecutor writer =
        new ThreadPoolExecutor(
            1,
            1,
            2,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_PENDING_MESSAGES),
            Threads.daemonFactory("actormesh-log"),
            (task, executor) -> DROPPED.incrementAndGet());
    writer.allowCoreThreadTimeOut(true);
    return writer;
  }
}
