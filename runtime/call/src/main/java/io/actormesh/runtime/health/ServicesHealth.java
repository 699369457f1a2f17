package io.actormesh.runtime.health;

import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Tracks the health of the services that a node hosts. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ServicesHealth implements AutoCloseable {

  private final Map<String, CheckedService> services = new TreeMap<>();
  private final HealthThreads threads;
  private final Function<String, ServicePolicy.Health> policies;
  private final Consumer<String> listener;

  /**
   * Creates a tracker. The checks of a service do not run until {@link #start} is called.
   *
   * @param checks the health checks, keyed by service name and then by check name
   * @param policies returns the health settings of a service; called for each run of a check
   * @param listener receives the name of a service whose {@link #failureReason} may have changed.
   *     It is invoked on the thread of a check and must not block
   */
  public ServicesHealth(
      Map<String, Map<String, HealthCheck>> checks,
      HealthThreads threads,
      Function<String, ServicePolicy.Health> policies,
      Consumer<String> listener) {
    this.threads = threads;
    this.policies = policies;
    this.listener = listener;
    checks.forEach(
        (service, checksByName) ->
            services.put(service, new CheckedService(() -> createChecks(service, checksByName))));
  }

  private List<RepeatedCheck> createChecks(String service, Map<String, HealthCheck> checksByName) {
    return checksByName.entrySet().stream()
        .map(
            check ->
                new RepeatedCheck(
                    check.getKey(),
                    check.getValue(),
                    threads,
                    () -> policies.apply(service),
                    () -> onStatusChanged(service)))
        .toList();
  }

  private void onStatusChanged(String service) {
    find(service).ifPresent(CheckedService::onStatusChanged);
    listener.accept(service);
  }

  /**
   * Starts the periodic checks of a service, if it has any. Called when this node starts hosting
   * the service.
   */
  public void start(String service) {
    find(service).ifPresent(CheckedService::start);
  }

  /** Stops the checks of a service. Called when this node stops hosting the service. */
  public void stop(String service) {
    find(service).ifPresent(CheckedService::stop);
  }

  /**
   * Returns a stage that completes when every running check has returned its first result or timed
   * out.
   */
  public CompletionStage<Void> firstResults() {
    return CompletableFuture.allOf(
        runningServices().map(CheckedService::firstResults).toArray(CompletableFuture[]::new));
  }

  /**
   * Returns the reason why the service cannot accept calls on this node, or empty if all of its
   * checks pass. A check that has no result yet counts as failing.
   */
  public Optional<String> failureReason(String service) {
    return find(service).flatMap(CheckedService::failureReason);
  }

  /**
   * Returns the name and failure reason of each hosted service that has not become healthy yet and
   * therefore receives no calls.
   */
  public List<String> notYetHealthy() {
    return describeUnhealthy(false);
  }

  /**
   * Returns the name and failure reason of each hosted service that was healthy earlier but is
   * currently unhealthy.
   */
  public List<String> unhealthy() {
    return describeUnhealthy(true);
  }

  private List<String> describeUnhealthy(boolean everHealthy) {
    return services.entrySet().stream()
        .filter(entry -> entry.getValue().running())
        .filter(entry -> entry.getValue().everHealthy() == everHealthy)
        .flatMap(
            entry ->
                entry
                    .getValue()
                    .failureReason()
                    .map(reason -> entry.getKey() + ": " + reason)
                    .stream())
        .toList();
  }

  /** Writes the status of every health check of the hosted services. */
  public void writeMetrics(MetricWriter out) {
    services.forEach(
        (name, service) -> {
          if (service.running()) {
            service.checks().forEach(check -> writeMetrics(name, check, out));
          }
        });
  }

  private static void writeMetrics(String service, RepeatedCheck check, MetricWriter out) {
    out.with("service", service)
        .with("check", check.name())
        .gauge(
            "mesh_health_check_passing",
            "Whether a health check of a service is passing.",
            check.assessment().healthy());
  }

  /** Stops all checks. */
  @Override
  public void close() {
    services.values().forEach(CheckedService::stop);
  }

  private Stream<CheckedService> runningServices() {
    return services.values().stream().filter(CheckedService::running);
  }

  private Optional<CheckedService> find(String service) {
    return Optional.ofNullable(services.get(service));
  }
}
