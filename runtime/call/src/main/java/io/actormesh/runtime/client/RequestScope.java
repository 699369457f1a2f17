package io.actormesh.runtime.client;

import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP request for which a route of the application is running on the current thread. Calls
 * that the route makes are treated like the calls of a generated route.
 *
 * @param context the context that the calls inherit; its service name is empty
 * @param hasPriority whether the client set the priority of the context. If false, each call has
 *     the priority of its operation
 * @param flow the hash that identifies the client in per-caller limits
 * @param route the label of the route, which the conditions of limits can name
 * @param awaited returns whether the response is still outstanding
 * @hidden
 */
@ApiStatus.Internal
public record RequestScope(
    CallContext context, boolean hasPriority, int flow, String route, BooleanSupplier awaited)
    implements RequestOrigin {

  /** The route label that all of the application's Pekko HTTP routes share. */
  public static final String ROUTE = "(application)";

  /** Returns the current scope if the given context belongs to it, or null otherwise. */
  static @Nullable RequestScope of(@Nullable CallContext context) {
    if (context == null || !context.service().isEmpty()) {
      return null;
    }
    WorkScope scope = WorkScope.current();
    return scope != null
            && scope.origin() instanceof RequestScope current
            && current.isSameRequest(context)
        ? current
        : null;
  }

  @Override
  public boolean isAwaited() {
    return awaited.getAsBoolean();
  }

  @Override
  public boolean isAnswered() {
    return !isAwaited();
  }

  /** Runs a task with this scope and its call context set as current. */
  public void run(Runnable task, boolean explicit) {
    WorkScope.handling(this, null, explicit).run(task);
  }

  /**
   * Replaces the current scope with this one until the running task returns. Does nothing unless
   * the thread is running a task of the same request.
   */
  public void replaceCurrent() {
    RequestScope current = of(AmbientContext.current());
    if (current != null && current.isSameRequest(context)) {
      AmbientContext.replace(context, WorkScope.handling(this, null, false));
    }
  }

  /** Compares the trace contexts, because the ingress creates a span ID for every request. */
  private boolean isSameRequest(CallContext other) {
    return Objects.equals(context.trace(), other.trace());
  }
}
