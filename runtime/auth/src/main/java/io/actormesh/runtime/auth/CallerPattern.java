package io.actormesh.runtime.auth;

import java.util.List;
import java.util.Set;

/**
 * A pattern that selects the callers to which an access rule applies, such as {@code role:admin}.
 */
record CallerPattern(Kind kind, String value) {

  enum Kind {
    ANYONE,
    ANONYMOUS,
    AUTHENTICATED,
    IDENTITY,
    ROLE,
    SCOPE
  }

  static CallerPattern of(String text) {
    int colon = text.indexOf(':');
    return switch (colon < 0 ? text : text.substring(0, colon)) {
      case "anyone" -> new CallerPattern(Kind.ANYONE, "");
      case "anonymous" -> new CallerPattern(Kind.ANONYMOUS, "");
      case "authenticated" -> new CallerPattern(Kind.AUTHENTICATED, "");
      case "identity" -> new CallerPattern(Kind.IDENTITY, text.substring(colon + 1));
      case "role" -> new CallerPattern(Kind.ROLE, text.substring(colon + 1));
      case "scope" -> new CallerPattern(Kind.SCOPE, text.substring(colon + 1));
      default -> throw new IllegalArgumentException("caller: " + text);
    };
  }

  /** Returns callers that a rule admits only if it admits every caller that this matches. */
  List<AuthenticatedCaller> samples() {
    // No rule can name this identity in practice.
    String unnamed = "\0";
    AuthenticatedCaller authenticated = new AuthenticatedCaller(unnamed, Set.of(), Set.of());
    return switch (kind) {
      case ANYONE -> List.of(AuthenticatedCaller.ANONYMOUS, authenticated);
      case ANONYMOUS -> List.of(AuthenticatedCaller.ANONYMOUS);
      case AUTHENTICATED -> List.of(authenticated);
      case IDENTITY -> List.of(new AuthenticatedCaller(value, Set.of(), Set.of()));
      case ROLE -> List.of(new AuthenticatedCaller(unnamed, Set.of(value), Set.of()));
      case SCOPE -> List.of(new AuthenticatedCaller(unnamed, Set.of(), Set.of(value)));
    };
  }
}
