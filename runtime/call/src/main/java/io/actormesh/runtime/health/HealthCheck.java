package io.actormesh.runtime.health;

import java.util.concurrent.CompletionStage;

/**
 * A health check of a service, such as a test of its database connection. While any check of a
 * service is failing on a node, the instances of the service on that node receive no calls.
 *
 * <p>Check only resources that are local to the node, such as its connections or its disk. If a
 * check tests a dependency that all nodes share, an outage fails the check on every node at the
 * same time and leaves no instance to serve calls.
 */
@FunctionalInterface
public interface HealthCheck {

  /**
   * Runs the check once. This method may block, and it is never invoked while a previous invocation
   * is still running.
   *
   * @return the result. The check is considered unhealthy if the stage completes exceptionally or
   *     does not complete within the {@code health.timeout} of the service's policy
   * @throws Exception if the check cannot be performed, which also counts as an unhealthy result
   */
  CompletionStage<HealthResult> check() throws Exception;
}
