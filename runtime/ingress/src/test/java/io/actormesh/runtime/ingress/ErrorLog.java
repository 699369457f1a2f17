package io.actormesh.runtime.ingress;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.actormesh.membership.logging.NonBlockingLogger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * A log appender that collects all errors, as well as warnings with a stack trace, until it is
 * closed.
 */
final class ErrorLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {

  private static final Logger ROOT =
      (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

  private final List<String> entries = new CopyOnWriteArrayList<>();

  ErrorLog() {
    NonBlockingLogger.flush();
    start();
    ROOT.addAppender(this);
  }

  List<String> entries() {
    NonBlockingLogger.flush();
    return entries;
  }

  @Override
  protected void append(ILoggingEvent event) {
    boolean error = event.getLevel().isGreaterOrEqual(Level.ERROR);
    boolean warningWithStackTrace =
        event.getLevel().isGreaterOrEqual(Level.WARN) && event.getThrowableProxy() != null;
    if (error || warningWithStackTrace) {
      entries.add(
          event.getLevel() + " " + event.getLoggerName() + " " + event.getFormattedMessage());
    }
  }

  @Override
  public void close() {
    ROOT.detachAppender(this);
    stop();
  }
}
