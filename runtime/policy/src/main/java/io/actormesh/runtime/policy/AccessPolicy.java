package io.actormesh.runtime.policy;

import java.util.List;

/**
 * The access rules of a service.
 *
 * @param otherwise the default action for calls from services and nodes that match no rule
 * @param dryRun whether denied calls are only counted and logged instead of being rejected
 * @param rules the rules in evaluation order; the first rule that matches both the caller and the
 *     operation applies
 */
public record AccessPolicy(Otherwise otherwise, boolean dryRun, List<AccessRule> rules) {

  /** The default action for calls that match no rule. */
  public enum Otherwise {
    /** Denies calls in the {@code prod} profile and allows them otherwise. */
    AUTO,
    ALLOW,
    DENY;

    /**
     * Returns whether calls that match no rule are denied.
     *
     * @param prod whether this node runs with the {@code prod} profile
     */
    public boolean denies(boolean prod) {
      return this == DENY || (this == AUTO && prod);
    }
  }

  /** A policy that allows every caller. */
  public static final AccessPolicy OPEN = new AccessPolicy(Otherwise.ALLOW, false, List.of());

  public AccessPolicy {
    rules = List.copyOf(rules);
  }
}
