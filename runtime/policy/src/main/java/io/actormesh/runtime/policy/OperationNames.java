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

  /** The operations that access a service's stored data without calling its actors. */
  public static final List<String> STORED_DATA =
      List.of(READ_ENTITIES, MANAGE_ENTITIES, READ_VIEWS);

  private OperationNames() {}

  /** Removes the differences between {@code AddItem}, {@code add-item} and {@code add_item}. */
  public static String fold(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the folded names that select an external operation. GET also selects HEAD. */
  public static List<String> ofExternal(String operation) {
    return operation.equals("HEAD") ? List.of("head", "get") : List.of(fold(operation));
  }

  /** Returns whether a rule applies to an operation of an external service, in any spelling. */
  public static boolean concernsExternal(AccessRule rule, String operation) {
    return rule.concerns(operation)
        || ofExternal(operation).stream()
            .anyMatch(
                name ->
                    rule.operations().stream()
                        .anyMatch(pattern -> CallerPattern.covers(fold(pattern), name)));
  }

  /** Returns whether a rule applies to one of the {@link #STORED_DATA} operations. */
  public static boolean concernsStoredData(AccessRule rule, String operation) {
    return rule.operations().isEmpty()
        || rule.operations().stream().anyMatch(pattern -> coversStoredData(pattern, operation));
  }

  /** Matches a pattern. A prefix without a dot, such as {@code view*}, is meant for a contract. */
  static boolean coversStoredData(String pattern, String operation) {
    return (pattern.equals("*") || pattern.contains("."))
        && CallerPattern.covers(pattern, operation);
  }
}
