package io.actormesh.runtime.auth;

/** The result of applying the access rules to a request, for any caller. Immutable. */
@FunctionalInterface
public interface RouteAccess {

  /** Returns whether the caller may make the request. */
  boolean allows(AuthenticatedCaller caller);
}
