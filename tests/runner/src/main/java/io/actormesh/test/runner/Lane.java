package io.actormesh.test.runner;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one test class at a time, and reuses a JVM for as long as possible. If the JVM exits or
 * hangs, its class fails and is not repeated, and the next class gets a new JVM. Not thread-safe.
 */
final class Lane {

  private final Suite suite;
  private final Path logs;
  private final BiConsumer<TestClass, ClassResult> results;

  private @Nullable WorkerProcess worker;
  private Path workerLogs;
  private int started;

  /**
   * Creates a lane without starting a JVM.
   *
   * @param logs the directory for the files of this lane's JVMs
   */
  Lane(Suite suite, Path logs, BiConsumer<TestClass, ClassResult> results) {
    this.suite = suite;
    this.logs = logs;
    this.results = results;
    this.workerLogs = logs;
  }

  /** Runs classes until the schedule has none left for this lane. */
  void drain(Schedule schedule) throws InterruptedException {
    List<TestClass> batch = schedule.next(null);
    while (!batch.isEmpty()) {
      TestJvm jvm = batch.get(0).jvm();
      for (TestClass test : batch) {
        results.accept(test, run(test));
      }
      batch = schedule.next(jvm);
      if (batch.isEmpty() || !batch.get(0).jvm().equals(jvm)) {
        stopWorker();
      }
    }
  }

  private ClassResult run(TestClass test) throws InterruptedException {
    long startNanos = System.nanoTime();
    try {
      if (worker == null) {
        workerLogs = logs.resolve(++started + "-" + test.jvm().name());
        worker = WorkerProcess.start(test.jvm(), suite, workerLogs);
      }
      return worker.run(test, suite);
    } catch (IOException e) {
      Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
      String problem = describe(e);
      stopWorker();
      return ClassResult.failed(
          "The test JVM %s. The JVM's own output is in %s"
              .formatted(problem, workerLogs.resolve(WorkerProcess.OUTPUT)),
          duration);
    }
  }

  private String describe(IOException failure) throws InterruptedException {
    if (worker == null) {
      return "failed to start (" + failure + ")";
    }
    String problem =
        failure instanceof SocketTimeoutException
            ? "did not respond for " + Report.format(suite.hangTimeout())
            : "exited with code " + worker.stop() + ", as after a crash or a call to System.exit";
    return problem + ". The last STARTED line in the output of the class names the running test";
  }

  private void stopWorker() throws InterruptedException {
    if (worker != null) {
      worker.stop();
      worker = null;
    }
  }
}
