package io.actormesh.runtime.limit;

import io.actormesh.router.RoutedCall;
import io.actormesh.router.traffic.CallMatchIndex;
import io.actormesh.runtime.call.Priority;
import io.actormesh.throttle.Work;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The properties of a call that limiters can inspect. */
public interface LimitedCall extends RoutedCall, Work {

  /** Returns the hash that identifies the caller in per-caller limits. */
  @Override
  int flow();

  /** Returns the call's priority class for load shedding. */
  Priority priority();

  /**
   * Returns the ingress route that received the call, such as {@code GET /orders/{id}}, or {@code
   * null} if there is none.
   */
  default @Nullable String route() {
    return null;
  }

  /** Returns all routes that the call's operation has on this node's ingress. */
  default List<String> operationRoutes() {
    return List.of();
  }

  /** Returns the position of the next rule that may match this call; see {@link CallMatchIndex}. */
  default int nextCandidate(CallMatchIndex rules, int from) {
    return rules.next(from, this, route(), operationRoutes());
  }

  /** Returns the time at which the call was admitted, in nanoseconds. */
  long admittedNanos();
}
