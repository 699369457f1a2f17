package io.actormesh.runtime.context;

import org.jspecify.annotations.Nullable;

/**
 * Selects the scope of the callbacks of one call. A callback belongs to the request whose code adds
 * it, because requests can share a future. If that code has bound the call to another request, it
 * has declared for whom it works, so the binding applies to its callbacks too.
 *
 * @param bound the request to which the call is bound, or null
 * @param overridden the request of the thread that has made the bound call, or null
 */
public record Continuation(@Nullable RequestOrigin bound, @Nullable RequestOrigin overridden) {
  /** The continuation of a call that belongs to no request. */
  public static final Continuation UNBOUND = new Continuation(null, null);

  /** Returns the continuation of a call that the current thread makes. */
  public static Continuation of(@Nullable RequestOrigin bound) {
    if (bound == null) {
      return UNBOUND;
    }
    WorkScope scope = WorkScope.current();
    return new Continuation(bound, scope == null ? Framework.outsideRequest() : scope.origin());
  }

  /** Returns the scope of a callback that the current thread adds. */
  public WorkScope capture() {
    WorkScope captured = WorkScope.capture();
    RequestOrigin adding = captured.origin();
    if (bound == null || (adding != null && adding.isSameRequest(bound))) {
      return captured;
    }
    return adding == null || (overridden != null && adding.isSameRequest(overridden))
        ? WorkScope.continuing(bound)
        : captured;
  }
}
