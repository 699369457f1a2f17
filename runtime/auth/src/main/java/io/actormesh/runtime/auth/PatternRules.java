package io.actormesh.runtime.auth;

/** The callers of all rules that have the same route pattern. Compared by identity. */
final class PatternRules {

  final RoutePattern pattern;
  final CallerIndex allowed = new CallerIndex();
  final CallerIndex denied = new CallerIndex();

  PatternRules(RoutePattern pattern) {
    this.pattern = pattern;
  }

  /** Returns whether allow rules reserve the pattern's routes for other callers. */
  boolean excludes(AuthenticatedCaller caller) {
    return !allowed.isEmpty() && allowed.first(caller) == CallerIndex.NONE;
  }

  /** Returns whether allow rules exclude some authenticated, or else all anonymous callers. */
  boolean excludesClass(boolean authenticated) {
    return !allowed.isEmpty() && allowed.firstGeneric(authenticated) == CallerIndex.NONE;
  }

  /** Returns whether these rules deny or exclude a caller, unless another rule admits it. */
  boolean opposes(AuthenticatedCaller caller) {
    return excludes(caller) || denied.first(caller) != CallerIndex.NONE;
  }

  /** Returns whether these rules oppose any caller. */
  boolean isRestrictive() {
    return !denied.isEmpty() || excludesClass(true) || excludesClass(false);
  }
}
