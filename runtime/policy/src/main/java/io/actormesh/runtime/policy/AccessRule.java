package io.actormesh.runtime.policy;

import java.util.List;

/**
 * A rule that allows or denies calls from matching callers.
 *
 * @param allow whether matching calls are allowed rather than denied
 * @param callers the caller patterns, at least one of which must match
 * @param operations the operation names, in which a trailing {@code *} matches any suffix; an empty
 *     list matches all operations of the contract
 */
public record AccessRule(boolean allow, List<CallerPattern> callers, List<String> operations) {

  public AccessRule {
    callers = List.copyOf(callers);
    operations = List.copyOf(operations);
  }

  /** Returns whether this rule applies to the given operation of a contract. */
  public boolean concerns(String operation) {
    return operations.isEmpty()
        || operations.stream().anyMatch(pattern -> CallerPattern.covers(pattern, operation));
  }
}
