package io.actormesh.runtime.policy;

import java.util.List;

/**
 * The access rules of a service.
 *
 * @param otherwise the default action for calls that match no rule, unless an allow rule selects
 *     their operation and therefore excludes them
 * @param dryRun whether denied calls are only counted and logged instead of being rejected
 * @param rules the rules in evaluation order; the first rule that matches both the caller and the
 *     operation applies
 */
public record AccessPolicy(Otherwise otherwise, boolean dryRun, List<AccessRule> rules) {

  /** The default action for calls that match no rule. */
  public enum Otherwise {
    /** Admits the ingress. Denies other callers on a secured node, and allows them otherwise. */
    AUTO,
    ALLOW,
    DENY;

    /**
     * Returns whether calls from services and nodes that match no rule are denied.
     *
     * @param secured whether this node runs with the {@code prod} profile or its mesh extends
     *     beyond loopback
     */
    public boolean denies(boolean secured) {
      return this == DENY || (this == AUTO && secured);
    }
  }

  /** A policy that allows every caller. */
  public static final AccessPolicy OPEN = new AccessPolicy(Otherwise.ALLOW, false, List.of());

  public AccessPolicy {
    rules = List.copyOf(rules);
  }

  /**
   * Returns whether any rule is an allow rule, which excludes the callers that it does not name.
   */
  public boolean hasAllowRule() {
    return rules.stream().anyMatch(AccessRule::allow);
  }

  /** Returns whether the first rule decides every call that the second, later rule matches. */
  public boolean shadows(AccessRule earlier, AccessRule later) {
    boolean callers =
        earlier.callers().stream().anyMatch(pattern -> pattern.kind() == CallerPattern.Kind.ANYONE)
            || earlier.callers().containsAll(later.callers());
    boolean operations =
        earlier.operations().isEmpty()
            || (!later.operations().isEmpty()
                && later.operations().stream().allMatch(earlier::concerns));
    return callers && operations && !(earlier.allow() && leavesCalls(earlier, later));
  }

  /**
   * Returns whether an allow rule may leave calls to a later rule that its patterns cover. It does
   * not grant stored data that it does not name, and a narrower rule overrides its generic callers.
   */
  private boolean leavesCalls(AccessRule allow, AccessRule later) {
    boolean generic = allow.callers().stream().anyMatch(CallerPattern::isGeneric);
    return rules.stream()
        .filter(other -> other.equals(later) || (other.allow() && !other.equals(allow)))
        .anyMatch(
            other ->
                (generic && other.allow() && !other.operations().isEmpty())
                    || OperationNames.STORED_DATA.stream()
                        .anyMatch(
                            name ->
                                OperationNames.namesStoredData(other, name)
                                    && !OperationNames.namesStoredData(allow, name)));
  }
}
