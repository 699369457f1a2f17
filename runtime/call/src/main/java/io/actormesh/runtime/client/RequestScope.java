package io.actormesh.runtime.client;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The HTTP request that a route of the application serves. Calls that are bound to it are treated
 * like the calls of a generated route.
 *
 * @param context the context that the calls inherit; its service name is empty
 * @param hasPriority whether the client set the priority of the context. If false, each call has
 *     the priority of its operation
 * @param flow the hash that identifies the client in per-caller limits
 * @param route the label of the route, which the conditions of limits can name
 * @param awaited returns whether the response is still outstanding
 * @param timedOut returns whether the request has timed out before the route responded
 * @hidden
 */
@ApiStatus.Internal
public record RequestScope(
    CallContext context,
    boolean hasPriority,
    int flow,
    String route,
    BooleanSupplier awaited,
    BooleanSupplier timedOut)
    implements RequestOrigin {

  /** The route label that all of the application's Pekko HTTP routes share. */
  public static final String ROUTE = "(application)";

  @Override
  public boolean isAwaited() {
    return awaited.getAsBoolean();
  }

  @Override
  public boolean isAnswered() {
    return !isAwaited();
  }

  @Override
  public boolean isAbandoned() {
    return timedOut.getAsBoolean();
  }

  /** Runs a task with the MDC entries of this request. */
  public void run(Runnable task) {
    WorkScope.handling(this, null).run(task);
  }
}
