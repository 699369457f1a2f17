package io.actormesh.runtime.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The rules whose patterns match one request. Immutable.
 *
 * <p>The first rule that matches the caller decides. If there is none, an allow rule for other
 * callers denies the request. A grant to {@code anyone}, {@code anonymous} or {@code authenticated}
 * counts only if its pattern lies within every pattern that is reserved for fewer callers, so that
 * a broad rule cannot reopen a route. Other grants must do so only for the patterns of earlier
 * rules, so that a first rule can admit an administrator everywhere.
 */
final class MatchedRules {

  enum Verdict {
    GRANTED,
    RESTRICTED,
    /** No rule concerns the caller, so the default applies. */
    UNDECIDED
  }

  /** Tests whether one pattern is a broader rule to which another one makes an exception. */
  interface Coverage {
    boolean covers(RoutePattern outer, RoutePattern inner);
  }

  /**
   * A pattern that can grant access, and whether its grants to generic callers count.
   *
   * @param closedAt the position of the first narrower allow rule, after which no grant counts
   */
  private record Grant(
      PatternRules rules, boolean toAnonymous, boolean toAuthenticated, int closedAt) {

    int position(AuthenticatedCaller caller) {
      if (caller.authenticated() ? toAuthenticated : toAnonymous) {
        return rules.allowed.first(caller);
      }
      int position = rules.allowed.firstSpecific(caller);
      return position <= closedAt ? position : CallerIndex.NONE;
    }
  }

  private final List<PatternRules> matching;
  private final List<Grant> grants = new ArrayList<>(2);

  /**
   * Combines the rules of a request.
   *
   * @param matching the patterns that match any interpretation of the request
   * @param granting tests whether one of them matches every interpretation
   */
  MatchedRules(List<PatternRules> matching, Predicate<PatternRules> granting, Coverage coverage) {
    this.matching = matching;
    for (PatternRules rules : matching) {
      if (!rules.allowed.isEmpty() && granting.test(rules)) {
        grants.add(
            new Grant(
                rules,
                opensTo(false, rules, coverage),
                opensTo(true, rules, coverage),
                closedAt(rules, coverage)));
      }
    }
  }

  private boolean opensTo(boolean authenticated, PatternRules grant, Coverage coverage) {
    if (grant.excludesClass(authenticated)) {
      return false;
    }
    for (PatternRules other : matching) {
      if (other.excludesClass(authenticated) && !coverage.covers(other.pattern, grant.pattern)) {
        return false;
      }
    }
    return true;
  }

  private int closedAt(PatternRules grant, Coverage coverage) {
    int first = CallerIndex.NONE;
    for (PatternRules other : matching) {
      // Two exact names of one route, by its path and by its operation, add up.
      if (other.excludesClass(true)
          && !coverage.covers(other.pattern, grant.pattern)
          && (grant.pattern.hasWildcard() || coverage.covers(grant.pattern, other.pattern))) {
        first = Math.min(first, other.allowed.firstRule());
      }
    }
    return first;
  }

  Verdict decide(AuthenticatedCaller caller) {
    int firstDenial = CallerIndex.NONE;
    boolean excluded = false;
    for (PatternRules rules : matching) {
      firstDenial = Math.min(firstDenial, rules.denied.first(caller));
      excluded |= rules.excludes(caller);
    }
    if (firstGrant(caller, rules -> true) < firstDenial) {
      return Verdict.GRANTED;
    }
    return excluded || firstDenial != CallerIndex.NONE ? Verdict.RESTRICTED : Verdict.UNDECIDED;
  }

  boolean restricts(AuthenticatedCaller caller) {
    return decide(caller) == Verdict.RESTRICTED;
  }

  /** Returns whether a caller is restricted, and one of the selected patterns opposes it. */
  boolean restricts(AuthenticatedCaller caller, Predicate<PatternRules> selected) {
    for (PatternRules rules : matching) {
      if (selected.test(rules) && rules.opposes(caller)) {
        return restricts(caller);
      }
    }
    return false;
  }

  /** Returns the position of the first rule that admits a caller through a selected pattern. */
  int firstGrant(AuthenticatedCaller caller, Predicate<PatternRules> selected) {
    int first = CallerIndex.NONE;
    for (Grant grant : grants) {
      if (selected.test(grant.rules())) {
        first = Math.min(first, grant.position(caller));
      }
    }
    return first;
  }

  boolean contains(PatternRules rules) {
    return matching.contains(rules);
  }

  boolean anyMatch(Predicate<PatternRules> condition) {
    return matching.stream().anyMatch(condition);
  }
}
