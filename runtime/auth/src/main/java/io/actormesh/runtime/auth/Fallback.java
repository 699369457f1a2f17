package io.actormesh.runtime.auth;

/** The decision for a request that no access rule concerns. */
record Fallback(boolean allowed) {

  /** Returns whether the rules admit a caller, or else the default does. */
  boolean allows(MatchedRules rules, AuthenticatedCaller caller) {
    return switch (rules.decide(caller)) {
      case GRANTED -> true;
      case RESTRICTED -> false;
      case UNDECIDED -> allowed && caller.admitted();
    };
  }
}
