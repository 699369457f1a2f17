package io.actormesh.runtime.auth;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The callers that a list of rules names, each with the position of the first rule that names it. A
 * lookup takes one hash lookup for each of the caller's roles and scopes. Immutable once the {@link
 * RuleBook} has been built.
 */
final class CallerIndex {

  /** The position that is returned if no rule names a caller. */
  static final int NONE = Integer.MAX_VALUE;

  private final Map<String, Integer> identities = new HashMap<>();
  private final Map<String, Integer> roles = new HashMap<>();
  private final Map<String, Integer> scopes = new HashMap<>();
  private int anonymous = NONE;
  private int authenticated = NONE;
  private int firstRule = NONE;
  private int firstGroup = NONE;

  /** Adds a caller of a rule. The positions must not decrease. */
  void add(CallerPattern caller, int position) {
    firstRule = Math.min(firstRule, position);
    if (caller.kind() == CallerPattern.Kind.ROLE || caller.kind() == CallerPattern.Kind.SCOPE) {
      firstGroup = Math.min(firstGroup, position);
    }
    switch (caller.kind()) {
      case ANYONE -> {
        anonymous = Math.min(anonymous, position);
        authenticated = Math.min(authenticated, position);
      }
      case ANONYMOUS -> anonymous = Math.min(anonymous, position);
      case AUTHENTICATED -> authenticated = Math.min(authenticated, position);
      case IDENTITY -> identities.putIfAbsent(caller.value(), position);
      case ROLE -> roles.putIfAbsent(caller.value(), position);
      case SCOPE -> scopes.putIfAbsent(caller.value(), position);
    }
  }

  boolean isEmpty() {
    return firstRule == NONE;
  }

  /** Returns the position of the first rule, whichever callers it names. */
  int firstRule() {
    return firstRule;
  }

  /**
   * Returns the position of the first rule for a wider kind of caller, which can include this one.
   */
  int firstWider(CallerPattern.Kind kind) {
    return switch (kind) {
      case IDENTITY -> Math.min(authenticated, firstGroup);
      case ROLE, SCOPE -> authenticated;
      default -> NONE;
    };
  }

  /** Returns the position of the first rule that matches a caller. */
  int first(AuthenticatedCaller caller) {
    return Math.min(firstGeneric(caller.authenticated()), firstSpecific(caller));
  }

  /** Returns the position of the first rule for all authenticated or all anonymous callers. */
  int firstGeneric(boolean isAuthenticated) {
    return isAuthenticated ? authenticated : anonymous;
  }

  /** Returns the position of the first rule that names a caller's identity, role or scope. */
  int firstSpecific(AuthenticatedCaller caller) {
    int byIdentity =
        caller.authenticated() ? identities.getOrDefault(caller.identity(), NONE) : NONE;
    return Math.min(
        byIdentity, Math.min(firstOf(roles, caller.roles()), firstOf(scopes, caller.scopes())));
  }

  private static int firstOf(Map<String, Integer> positions, Set<String> names) {
    int first = NONE;
    if (!positions.isEmpty()) {
      for (String name : names) {
        first = Math.min(first, positions.getOrDefault(name, NONE));
      }
    }
    return first;
  }
}
