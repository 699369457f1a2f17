package io.actormesh.runtime.health;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the health checks of one hosted service. Thread-safe. */
final class CheckedService {

  private final Supplier<List<RepeatedCheck>> checkFactory;
  private volatile List<RepeatedCheck> checks;
  private volatile boolean running;
  private volatile boolean everHealthy;

  /**
   * Creates an instance whose checks have not been started.
   *
   * @param checkFactory creates a new set of checks for each period during which the service is
   *     hosted
   */
  CheckedService(Supplier<List<RepeatedCheck>> checkFactory) {
    this.checkFactory = checkFactory;
    this.checks = checkFactory.get();
  }

  List<RepeatedCheck> checks() {
    return checks;
  }

  boolean running() {
    return running;
  }

  /**
   * Returns whether all checks have passed simultaneously at least once since this node started
   * hosting the service.
   */
  boolean everHealthy() {
    return everHealthy;
  }

  /** Returns the names and messages of the failing checks, or empty if all checks pass. */
  Optional<String> failureReason() {
    String reasons =
        checks.stream()
            .filter(check -> !check.assessment().healthy())
            .map(check -> check.name() + ": " + check.assessment().reason())
            .collect(Collectors.joining("; "));
    return Optional.of(reasons).filter(text -> !text.isEmpty());
  }

  synchronized void start() {
    if (!running) {
      running = true;
      checks.forEach(RepeatedCheck::start);
    }
  }

  synchronized void stop() {
    running = false;
    everHealthy = false;
    checks.forEach(RepeatedCheck::close);
    checks = checkFactory.get();
  }

  void onStatusChanged() {
    if (failureReason().isEmpty()) {
      everHealthy = true;
    }
  }

  CompletableFuture<Void> firstResults() {
    return CompletableFuture.allOf(
        checks.stream().map(RepeatedCheck::firstResult).toArray(CompletableFuture[]::new));
  }
}
