package io.actormesh.runtime.access;

import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern;
import io.actormesh.runtime.policy.OperationNames;
import java.util.List;
import java.util.OptionalInt;

/** An operation to which the access rules of a service apply. */
record AccessTarget(String service, String operation, Kind kind) {

  private static final String ALL = "*";

  enum Kind {
    CONTRACT,
    EXTERNAL,
    STORED_DATA
  }

  /**
   * Returns how narrowly a rule selects this operation, or empty if it does not select it. A longer
   * prefix is narrower, and the operation's name is the narrowest.
   */
  OptionalInt specificity(AccessRule rule) {
    List<String> patterns = rule.operations().isEmpty() ? List.of(ALL) : rule.operations();
    return patterns.stream()
        .filter(pattern -> isCoveredBy(pattern, rule.allow()))
        .mapToInt(pattern -> pattern.endsWith(ALL) ? pattern.length() : Integer.MAX_VALUE)
        .max();
  }

  private boolean isCoveredBy(String pattern, boolean allow) {
    return switch (kind) {
      case CONTRACT -> CallerPattern.covers(pattern, operation);
      case EXTERNAL -> OperationNames.coversExternal(pattern, operation);
      case STORED_DATA ->
          OperationNames.namesStoredData(pattern, operation) || (!allow && pattern.equals(ALL));
    };
  }
}
