package io.actormesh.runtime.client;

import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.RetrySettings;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.runtime.policy.TrafficPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the runtime makes for itself, such as the report of a workflow step's outcome.
 * They have their own {@link CallPath}, wait queue and retry budget, and a fixed policy, so no
 * configured policy refuses or counts them. They need a majority and the key's owner like any call.
 *
 * <p>Use them only for idempotent operations that run none of the application's handlers, and bound
 * their concurrency at the source.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Bookkeeping {

  /** The deadline of a call, unless its contract or its client sets one. */
  private static final Duration DEADLINE = Duration.ofSeconds(15);

  private static final int MAX_ATTEMPTS = 3;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private Bookkeeping() {}

  /**
   * Returns a client for bookkeeping. Its calls keep the caller, the identity and the trace of the
   * given client, but neither its deadline nor its delivery. The service's access rules still apply
   * unless the caller is the service itself.
   */
  public static <C> ServiceClient<C> of(ServiceClient<C> client) {
    return client instanceof RoutedClient<C> routed ? routed.forBookkeeping() : client;
  }

  /** Returns the {@link RequestBinding#endOfWait} of a client's request, or null if it has none. */
  public static @Nullable MeshFailure endOfWait(ServiceClient<?> client, String operation) {
    return client instanceof RoutedClient<?> routed && !routed.defaults().detached()
        ? routed.defaults().binding().endOfWait(client.contract().name(), operation)
        : null;
  }

  /** Returns the fixed policy, which takes only the codec and unused values from the given one. */
  static ServicePolicy policy(ServiceContract<?> contract, ServicePolicy configured) {
    Map<String, OperationPolicy> operations = new HashMap<>();
    for (Operation<?> operation : contract.operations()) {
      operation.deadline().ifPresent(time -> operations.put(operation.name(), operation(time)));
    }
    return new ServicePolicy(
        configured.service(),
        configured.codec(),
        configured.execution(),
        configured.instances(),
        UNLIMITED,
        configured.balance(),
        configured.ejection(),
        TrafficPolicy.NONE,
        configured.access(),
        unlimited(configured.throttle()),
        BudgetSettings.DEFAULTS,
        configured.restart(),
        configured.health(),
        operation(DEADLINE),
        operations,
        configured.blockingThreads());
  }

  private static OperationPolicy operation(Duration deadline) {
    return new OperationPolicy(
        deadline, Priority.CRITICAL, true, MAX_ATTEMPTS, RetrySettings.DEFAULTS, 0);
  }

  private static Throttle unlimited(Throttle configured) {
    return new Throttle(
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        DEADLINE,
        false,
        0,
        0,
        0,
        false,
        List.of(),
        List.of(),
        configured.weights(),
        configured.algorithm(),
        AutoLimits.where(setting -> false));
  }
}
