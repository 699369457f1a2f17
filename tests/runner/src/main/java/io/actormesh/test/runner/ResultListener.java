package io.actormesh.test.runner;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Collects the outcome of one class, and logs the duration and stack trace of each of its tests.
 */
final class ResultListener implements TestExecutionListener {

  private final PrintStream log;
  private final long startNanos = System.nanoTime();
  private final Map<TestIdentifier, Long> testStartNanos = new ConcurrentHashMap<>();
  private final List<String> failures = new ArrayList<>();
  private final List<String> skips = new ArrayList<>();
  private int passed;

  ResultListener(PrintStream log) {
    this.log = log;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    testStartNanos.put(test, System.nanoTime());
    if (test.isTest()) {
      log.println("STARTED: " + test.getLegacyReportingName());
    }
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    skips.add(reason);
  }

  /**
   * Counts a container only if it did not succeed, as when its {@code @BeforeAll} method throws.
   */
  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isContainer() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
      return;
    }
    String name = test.getLegacyReportingName();
    long nanos = System.nanoTime() - testStartNanos.getOrDefault(test, startNanos);
    log.println(result.getStatus() + " in " + Duration.ofNanos(nanos).toMillis() + " ms: " + name);
    result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(log));
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed++;
      case ABORTED -> skips.add(result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED -> failures.add(name + ": " + result.getThrowable().orElse(null));
    }
  }

  /** Records a failure outside of any test, such as a class that JUnit cannot inspect. */
  synchronized void runFailed(Throwable thrown) {
    thrown.printStackTrace(log);
    failures.add(thrown.toString());
  }

  synchronized ClassResult result() {
    Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
    return new ClassResult(passed, List.copyOf(failures), List.copyOf(skips), duration);
  }
}
