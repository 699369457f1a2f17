package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.MetricWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContextExecutor;

/** Runs all readiness checks concurrently, with a timeout of one second. */
final class Readiness {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ReadinessChecks checks;
  private final Scheduler scheduler;
  private final ExecutionContextExecutor executor;
  private volatile boolean ready;

  /** A reason why the node is not ready. */
  record Reason(String check, String reason) {}

  Readiness(ReadinessChecks checks, Scheduler scheduler, ExecutionContextExecutor executor) {
    this.checks = checks;
    this.scheduler = scheduler;
    this.executor = executor;
  }

  /** Returns the reasons why this node is not ready, or an empty list if it is ready. */
  CompletionStage<List<Reason>> reasons() {
    CompletionStage<List<Reason>> reasons = CompletableFuture.completedStage(List.of());
    for (ReadinessCheckRunner check : checks.all()) {
      reasons = reasons.thenCombine(runWithTimeout(check), Readiness::concat);
    }
    return reasons.thenApply(
        found -> {
          ready = found.isEmpty();
          return found;
        });
  }

  /** Writes the current warnings, and the result of the latest call to {@link #reasons}. */
  void writeMetrics(MetricWriter out) {
    out.gauge(
        "mesh_node_ready",
        "Whether `/health/ready` succeeds. Each scrape runs the readiness checks.",
        ready);
    out.gauges(
        "mesh_node_warnings",
        "Number of warnings in `/health/ready`. Absent while it is 0.",
        "check",
        HealthWarning.published(warnings()).stream()
            .collect(Collectors.groupingBy(HealthWarning::check, Collectors.counting())));
  }

  /** Returns the reasons why this node needs a restart, or an empty list if it is live. */
  List<Reason> livenessFailures() {
    return checks.livenessFailures().stream().map(text -> new Reason("handlers", text)).toList();
  }

  /** Returns whether this node has completed startup. */
  boolean hasStarted() {
    return checks.hasStarted();
  }

  /** Returns the current warnings, which do not affect readiness. */
  List<HealthWarning> warnings() {
    return checks.warnings();
  }

  private CompletionStage<List<Reason>> runWithTimeout(ReadinessCheckRunner check) {
    CompletableFuture<List<Reason>> result = new CompletableFuture<>();
    String timeoutMessage = "The check did not complete within " + TIMEOUT.toSeconds() + " s.";
    Cancellable timer =
        scheduler.scheduleOnce(
            TIMEOUT, () -> result.complete(reason(check, Optional.of(timeoutMessage))), executor);
    CompletionStage<Void> unused =
        check
            .run(executor)
            .thenAccept(
                failure -> {
                  timer.cancel();
                  result.complete(reason(check, failure));
                });
    return result;
  }

  private static List<Reason> reason(ReadinessCheckRunner check, Optional<String> failure) {
    return failure.map(message -> new Reason(check.name(), message)).stream().toList();
  }

  private static List<Reason> concat(List<Reason> first, List<Reason> second) {
    List<Reason> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
