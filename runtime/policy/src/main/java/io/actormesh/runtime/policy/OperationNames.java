package io.actormesh.runtime.policy;

import java.util.List;
import java.util.Locale;

/** The names by which access rules refer to operations that no contract declares. */
public final class OperationNames {

  /** Listing the keys, events and reminders of a service's entities. */
  public static final String READ_ENTITIES = "entities.read";

  /** Erasing and passivating entities, and deleting their reminders and idempotency keys. */
  public static final String MANAGE_ENTITIES = "entities.manage";

  /** Querying the views of a service. */
  public static final String READ_VIEWS = "views.read";

  /** Reading the status of the lanes of a service's consumers. */
  public static final String READ_LANES = "lanes.read";

  /** Limiting, pausing and resuming the lanes of a service's consumers. */
  public static final String MANAGE_LANES = "lanes.manage";

  /** The operations that access a service's stored data without calling its actors. */
  public static final List<String> STORED_DATA =
      List.of(READ_ENTITIES, MANAGE_ENTITIES, READ_VIEWS, READ_LANES, MANAGE_LANES);

  private OperationNames() {}

  /** Removes the differences between {@code AddItem}, {@code add-item} and {@code add_item}. */
  public static String fold(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the folded names that select an external operation. GET also selects HEAD. */
  public static List<String> ofExternal(String operation) {
    return operation.equals("HEAD") ? List.of("head", "get") : List.of(fold(operation));
  }

  /** Returns whether a pattern matches an operation of an external service, in any spelling. */
  public static boolean coversExternal(String pattern, String operation) {
    return CallerPattern.covers(pattern, operation)
        || ofExternal(operation).stream()
            .anyMatch(name -> CallerPattern.covers(fold(pattern), name));
  }

  /** Returns whether a rule names one of the {@link #STORED_DATA} operations. */
  static boolean namesStoredData(AccessRule rule, String operation) {
    return rule.operations().stream().anyMatch(pattern -> namesStoredData(pattern, operation));
  }

  /**
   * Returns whether a pattern names one of the {@link #STORED_DATA} operations. A prefix without a
   * dot, such as {@code view*} or {@code *}, is meant for a contract.
   */
  public static boolean namesStoredData(String pattern, String operation) {
    return pattern.contains(".") && CallerPattern.covers(pattern, operation);
  }
}
