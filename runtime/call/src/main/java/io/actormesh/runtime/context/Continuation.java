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
public record Continuation(
    boolean explicit, @Nullable RequestOrigin bound, @Nullable RequestOrigin overridden) {
  public static final Continuation AMBIENT = new Continuation(false, null, null);

  /** Returns the continuation of a call that the current thread makes. */
  public static Continuation of(boolean explicit, @Nullable RequestOrigin bound) {
    if (bound == null) {
      return explicit ? new Continuation(true, null, null) : AMBIENT;
    }
    WorkScope scope = WorkScope.current();
    return new Continuation(
        explicit, bound, scope == null ? Framework.outsideRequest() : scope.origin());
  }

  /** Returns the scope of a callback that the current thread adds. */
  public WorkScope capture() {
    return redirect(WorkScope.capture(explicit));
  }

  WorkScope redirect(WorkScope captured) {
    RequestOrigin adding = captured.origin();
    if (bound == null || (adding != null && adding.isSameRequest(bound))) {
      return captured;
    }
    if (adding == null) {
      // An unknown request may share the future, so it gets the binding only for its logs.
      return explicit ? WorkScope.continuing(bound, true) : captured;
    }
    return overridden != null && adding.isSameRequest(overridden)
        ? WorkScope.continuing(bound, captured.isExplicit())
        : captured;
  }
}
