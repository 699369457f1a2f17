package io.actormesh.runtime.client;

import io.actormesh.router.RoutedCall;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.policy.OperationPolicy;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a call is not hedged although its policy sets {@code hedge-after}.
 *
 * @hidden
 */
@ApiStatus.Internal
public enum HedgeExclusion {
  EXTERNAL("the service is external"),
  STATEFUL("the service is keyed or a singleton, so only one endpoint can serve the call"),
  NOT_UNARY("the operation is one-way or has a stream"),
  NOT_IDEMPOTENT("the operation is not idempotent"),
  MAX_ATTEMPTS("max-attempts is 1"),
  SESSION("the call belongs to a session, which is bound to one endpoint"),
  NESTED("the parent call is already a retry or a hedge"),
  REMOTE_CLUSTER("the call is sent to another cluster");

  final String reason;

  HedgeExclusion(String reason) {
    this.reason = reason;
  }

  /**
   * Returns the exclusion for a call to a mesh service, or null if the call can be hedged.
   *
   * @param unary whether the operation has exactly one reply and no streams
   */
  public static @Nullable HedgeExclusion of(
      RoutedCall call, OperationPolicy policy, ServiceRoute route, boolean unary) {
    if (route.isStateful()) {
      return STATEFUL;
    }
    if (!unary) {
      return NOT_UNARY;
    }
    if (!policy.idempotent()) {
      return NOT_IDEMPOTENT;
    }
    if (policy.maxAttempts() == 1) {
      return MAX_ATTEMPTS;
    }
    return call.session() == 0 ? null : SESSION;
  }

  static @Nullable HedgeExclusion of(Call<?> call, boolean toRemoteCluster) {
    HedgeExclusion exclusion = call.target.protocol().hedgeExclusion(call);
    if (exclusion != null) {
      return exclusion;
    }
    // Hedging at every hop of a call chain would multiply the load.
    if (call.earlierAttempts > 0) {
      return NESTED;
    }
    return toRemoteCluster ? REMOTE_CLUSTER : null;
  }

  /** Returns whether the exclusion applies to every call of the operation. */
  boolean coversOperation() {
    return this != SESSION && this != NESTED && this != REMOTE_CLUSTER;
  }
}
