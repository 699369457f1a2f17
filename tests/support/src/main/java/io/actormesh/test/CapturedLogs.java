package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.SubstituteLoggerFactory;

/**
 * A JUnit extension that captures the events of a logger and its descendants. This class is
 * thread-safe.
 *
 * <p>In an instance field with {@code @RegisterExtension}, it captures each test, including the
 * {@code @BeforeEach} and {@code @AfterEach} methods. In a static field, or with the {@code
 * PER_CLASS} lifecycle, it captures the whole class. For a narrower scope, call {@link #start} in a
 * try-with-resources statement. The events remain available after the capture is closed.
 *
 * <p>Starting, reading and closing first wait for the pending messages of {@code
 * NonBlockingLogger}. Pekko also logs asynchronously, so use {@link #awaitMessage} for its
 * messages.
 */
public final class CapturedLogs
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Logger logger;
  private final Predicate<ILoggingEvent> filter;

  private volatile @Nullable Level level;
  private volatile boolean blocking;
  private volatile @Nullable Recorder recorder;
  private @Nullable Level originalLevel;

  /** The unique ID of the test or class for which JUnit started this capture. */
  private @Nullable String scope;

  private CapturedLogs(String loggerName, Predicate<ILoggingEvent> filter) {
    // SLF4J returns substitute loggers while another thread is initializing Logback.
    while (LoggerFactory.getILoggerFactory() instanceof SubstituteLoggerFactory) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    this.logger = (Logger) LoggerFactory.getLogger(loggerName);
    this.filter = filter;
  }

  public static CapturedLogs of(String loggerName) {
    return new CapturedLogs(loggerName, event -> true);
  }

  public static CapturedLogs of(Class<?> type) {
    return of(type.getName());
  }

  public static CapturedLogs root() {
    return of(Logger.ROOT_LOGGER_NAME);
  }

  /** Returns a capture of the root logger that keeps errors, and warnings with a stack trace. */
  public static CapturedLogs errors() {
    return new CapturedLogs(
        Logger.ROOT_LOGGER_NAME,
        event ->
            event.getLevel().isGreaterOrEqual(Level.ERROR)
                || (event.getLevel().equals(Level.WARN) && event.getThrowableProxy() != null));
  }

  /** Sets the level that the logger has from the start of the capture until it is closed. */
  public CapturedLogs withLevel(Level level) {
    this.level = level;
    return this;
  }

  /** Simulates a stalled log output: a thread that logs blocks until the capture is closed. */
  public CapturedLogs blocking() {
    blocking = true;
    return this;
  }

  /** Starts capturing, and discards the events of an earlier run. */
  public synchronized CapturedLogs start() {
    if (recorder != null && recorder.isStarted()) {
      throw new IllegalStateException("The capture of " + logger + " has already been started.");
    }
    flushNonBlockingLogger();
    Recorder started = new Recorder();
    started.setContext(logger.getLoggerContext());
    started.start();
    recorder = started;
    logger.addAppender(started);
    if (level != null) {
      originalLevel = logger.getLevel();
      logger.setLevel(level);
    }
    return this;
  }

  /** Returns a snapshot of the captured events, oldest first. */
  public List<ILoggingEvent> events() {
    Recorder current = recorder;
    if (current == null) {
      // An empty list would satisfy every assertion that nothing was logged.
      throw new IllegalStateException(
          "The capture of "
              + logger
              + " was never started. Call start() or use @RegisterExtension.");
    }
    if (!blocking) {
      flushNonBlockingLogger();
    }
    return List.copyOf(current.events);
  }

  /** Returns the formatted messages of all captured events. */
  public List<String> messages() {
    return events().stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  /** Returns the formatted messages of the events that have exactly the given level. */
  public List<String> messages(Level level) {
    return events().stream()
        .filter(event -> event.getLevel().equals(level))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  /** Waits up to 30 seconds for a message that contains all of the given substrings. */
  public void awaitMessage(String... parts) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(messages())
                    .as("a message that contains %s", List.of(parts))
                    .anyMatch(message -> List.of(parts).stream().allMatch(message::contains)));
  }

  /**
   * Stops capturing and restores the logger's level. Does nothing if the capture is not running.
   */
  @Override
  public synchronized void close() {
    Recorder current = recorder;
    if (current == null || !current.isStarted()) {
      return;
    }
    current.released.countDown();
    try {
      flushNonBlockingLogger();
    } finally {
      logger.detachAppender(current);
      current.stop();
      if (level != null) {
        logger.setLevel(originalLevel);
      }
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    enter(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    enter(context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    exit(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    exit(context);
  }

  private synchronized void enter(ExtensionContext context) {
    if (scope == null) {
      scope = context.getUniqueId();
      start();
    }
  }

  private synchronized void exit(ExtensionContext context) {
    if (context.getUniqueId().equals(scope)) {
      scope = null;
      close();
    }
  }

  /** Uses reflection because the module of {@code NonBlockingLogger} depends on this module. */
  private static void flushNonBlockingLogger() {
    try {
      Class.forName("io.actormesh.runtime.logging.NonBlockingLogger")
          .getMethod("flush", Duration.class)
          .invoke(null, TIMEOUT);
    } catch (ClassNotFoundException e) {
      // The module under test does not use NonBlockingLogger, so no messages are pending.
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Failed to call NonBlockingLogger.flush(Duration)", e);
    }
  }

  private final class Recorder extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();
    private final CountDownLatch released = new CountDownLatch(1);

    @Override
    protected void append(ILoggingEvent event) {
      if (filter.test(event)) {
        // Logback otherwise reads the message, the thread name and the MDC on first access.
        event.prepareForDeferredProcessing();
        events.add(event);
      }
      if (blocking) {
        try {
          released.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
