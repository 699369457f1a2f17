package io.actormesh.runtime.client;

import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.policy.PublishedPolicy;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The node-wide state of an external service on which its calls depend.
 *
 * @param gate evaluates the access rules. They apply on the calling node, because an external
 *     service has no host
 * @param hasConfiguredDeadline tests whether the application has chosen the deadline of an
 *     operation
 * @hidden
 */
@ApiStatus.Internal
public record ExternalDestination(
    ServiceRoute route,
    PublishedPolicy policy,
    Discovery discovery,
    AccessGate gate,
    Predicate<String> hasConfiguredDeadline) {

  /**
   * The state of the service's discovery. Thread-safe.
   *
   * @hidden
   */
  public interface Discovery {

    /** Returns whether the first lookup had not yet completed at the given time. */
    boolean wasPendingAt(long nanos);

    /** Returns a sentence that explains why the service has no endpoints. */
    String describeEmptyResult();

    /** Records that a call was made, which keeps the lookups running. */
    void markUsed();
  }
}
