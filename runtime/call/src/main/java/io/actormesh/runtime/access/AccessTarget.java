package io.actormesh.runtime.access;

import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.OperationNames;

/** An operation to which the access rules of a service apply. */
record AccessTarget(String service, String operation, Kind kind) {

  enum Kind {
    CONTRACT,
    EXTERNAL,
    STORED_DATA
  }

  boolean isSelectedBy(AccessRule rule) {
    return switch (kind) {
      case CONTRACT -> rule.concerns(operation);
      case EXTERNAL -> OperationNames.concernsExternal(rule, operation);
      case STORED_DATA -> OperationNames.concernsStoredData(rule, operation);
    };
  }
}
