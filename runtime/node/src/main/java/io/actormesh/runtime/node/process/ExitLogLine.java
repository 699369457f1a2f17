package io.actormesh.runtime.node.process;

import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Threads;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The final log line of a node, which states why the node terminated. It is written after all
 * components have stopped or when the JVM exits, whichever happens first.
 */
public final class ExitLogLine {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ExitLogLine.class);

  private final String text;
  private final AtomicBoolean logged = new AtomicBoolean();

  private ExitLogLine(String text) {
    this.text = text;
  }

  public static void logAfter(String text, CompletionStage<?> terminated) {
    ExitLogLine line = new ExitLogLine(text);
    Thread hook = Threads.nonDaemon("actormesh-last-line", line::logOnce);
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      line.logOnce();
    }
    var unused =
        terminated.thenRun(
            () -> {
              line.logOnce();
              removeHook(hook);
            });
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook cannot be removed during JVM shutdown. This is harmless, because the line is
      // logged only once.
    }
  }

  private void logOnce() {
    if (logged.compareAndSet(false, true)) {
      LOG.error("{}", text);
    }
    NonBlockingLogger.flush();
  }
}
