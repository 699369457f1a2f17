package io.actormesh.runtime.health;

import io.actormesh.runtime.policy.ServicePolicy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs a health check of a service periodically. Thread-safe. */
final class RepeatedCheck {

  /**
   * The maximum random deviation from the interval in either direction, as a fraction of the
   * interval.
   */
  private static final double JITTER = 0.1;

  /**
   * The fraction of the normal interval after which a check runs again if its latest result differs
   * from its current status.
   */
  private static final double RECHECK_FACTOR = 0.2;

  private final String name;
  private final CheckExecution execution;
  private final HealthThreads threads;
  private final Supplier<ServicePolicy.Health> policy;
  private final Runnable listener;
  private final CompletableFuture<Void> firstResult = new CompletableFuture<>();
  private volatile CheckAssessment assessment = CheckAssessment.INITIAL;
  private volatile boolean closed;

  /**
   * Creates a check that has not been started.
   *
   * @param policy supplies the current settings and is read for each run
   * @param listener invoked when the status of the check changes
   */
  RepeatedCheck(
      String name,
      HealthCheck check,
      HealthThreads threads,
      Supplier<ServicePolicy.Health> policy,
      Runnable listener) {
    this.name = name;
    this.execution = new CheckExecution(check, threads);
    this.threads = threads;
    this.policy = policy;
    this.listener = listener;
  }

  String name() {
    return name;
  }

  CheckAssessment assessment() {
    return assessment;
  }

  /** Returns a future that completes when the first result is available or the check is closed. */
  CompletableFuture<Void> firstResult() {
    return firstResult;
  }

  void start() {
    run();
  }

  void close() {
    closed = true;
    firstResult.complete(null);
  }

  private void run() {
    if (!closed) {
      var unused = execution.execute(policy.get().timeout()).thenAccept(this::onResult);
    }
  }

  /**
   * Handles a result and schedules the next run. Invocations never overlap, because the next run is
   * scheduled only at the end of this method.
   */
  private void onResult(HealthResult result) {
    CheckAssessment previous = assessment;
    ServicePolicy.Health settings = policy.get();
    assessment = previous.after(result, settings);
    if (closed) {
      return;
    }
    if (assessment.status() != previous.status()) {
      listener.run();
    }
    firstResult.complete(null);
    threads.timers().schedule(nextDelay(settings.interval()), this::run);
  }

  private Duration nextDelay(Duration interval) {
    double factor =
        assessment.isTransitioning()
            ? RECHECK_FACTOR
            : 1 + JITTER * (2 * threads.random().nextDouble() - 1);
    return Duration.ofNanos((long) (interval.toNanos() * factor));
  }
}
