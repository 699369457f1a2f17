package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.Registry;
import io.actormesh.runtime.health.HealthThreads;
import io.actormesh.runtime.health.ServicesHealth;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Runs the health checks of hosted services, and suspends a service while any of its checks fails.
 */
public final class HostedHealth implements AutoCloseable {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(HostedHealth.class);

  private final Host host;
  private final Registry registry;
  private final ServicesHealth health;

  public HostedHealth(NodePlan plan, Host host, Registry registry, HealthThreads threads) {
    this.host = host;
    this.registry = registry;
    this.health =
        new ServicesHealth(
            plan.checks(),
            threads,
            service -> plan.policies().of(service).current().health(),
            this::onHealthChanged);
  }

  /** Starts the health checks of a service that has started on this node. */
  void startChecks(String service) {
    health.start(service);
  }

  /** Stops the health checks of a service that is about to stop on this node. */
  void stopChecks(String service) {
    health.stop(service);
  }

  /**
   * Returns a stage that completes when every started check has returned its first result or timed
   * out.
   */
  public CompletionStage<Void> whenChecked() {
    return health.firstResults();
  }

  /** Returns the reason why a service is unhealthy on this node, or empty if it is healthy. */
  Optional<String> unhealthyReason(String service) {
    return health.failureReason(service);
  }

  /**
   * Returns a description of the services that have not passed their health checks since they
   * started, or empty if there are none. These services keep a new node from becoming ready.
   */
  public Optional<String> notReadyReason() {
    List<String> services = health.notYetHealthy();
    return services.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", services));
  }

  /** Returns a warning for each service that was healthy and has become unhealthy. */
  public List<String> warnings() {
    return health.unhealthy();
  }

  public void writeMetrics(MetricWriter out) {
    health.writeMetrics(out);
  }

  /**
   * Suspends or resumes a service according to its current health. This method is synchronized so
   * that a concurrent update cannot overwrite the latest status with a stale one.
   */
  private synchronized void onHealthChanged(String service) {
    Optional<String> reason = health.failureReason(service);
    if (reason.isPresent()) {
      LOG.warn(
          "Service {} is unhealthy and accepts no calls on this node: {}", service, reason.get());
      host.suspend(service, reason.get());
    } else {
      LOG.info("Service {} is healthy on this node", service);
      host.resume(service);
    }
    // The health status is read again inside the update function, because it may change before the
    // registry applies the update.
    var unused =
        registry.publish(
            entry -> HostedEntries.withHealth(entry, service, health.failureReason(service)));
  }

  @Override
  public void close() {
    health.close();
  }
}
