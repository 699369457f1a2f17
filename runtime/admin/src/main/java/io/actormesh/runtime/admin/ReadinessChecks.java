package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The readiness checks of this node. Checks may be added at any time. Thread-safe. */
public final class ReadinessChecks {

  private final List<ReadinessCheckRunner> checks = new CopyOnWriteArrayList<>();
  private final List<WarningSource> warningSources = new CopyOnWriteArrayList<>();
  private volatile Supplier<List<String>> livenessFailures = List::of;
  private volatile boolean started;

  private record WarningSource(String name, Supplier<List<NodeWarning>> source) {
    Stream<HealthWarning> warnings() {
      return source.get().stream().map(warning -> HealthWarning.of(name, warning));
    }
  }

  /** Adds a check with a human-readable name, such as {@code database}. */
  public void add(String name, ReadinessCheck check) {
    checks.add(new ReadinessCheckRunner(name, check));
  }

  /**
   * Adds a source of warnings. Warnings are reported but do not affect readiness.
   *
   * @param name the name under which the warnings are reported
   * @param source supplies the current warnings; must not block or throw
   */
  public void addWarningSource(String name, Supplier<List<NodeWarning>> source) {
    warningSources.add(new WarningSource(name, source));
  }

  /** Returns the current warnings from all sources. */
  public List<HealthWarning> warnings() {
    return warningSources.stream().flatMap(WarningSource::warnings).toList();
  }

  /** Sets the source of the problems that fail the liveness probe. It must not block or throw. */
  public void setLiveness(Supplier<List<String>> failures) {
    livenessFailures = failures;
  }

  List<String> livenessFailures() {
    return livenessFailures.get();
  }

  /** Marks the node as started, so that the startup probe succeeds. */
  public void markStarted() {
    started = true;
  }

  boolean hasStarted() {
    return started;
  }

  List<ReadinessCheckRunner> all() {
    return List.copyOf(checks);
  }
}
