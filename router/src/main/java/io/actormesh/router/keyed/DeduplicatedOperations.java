package io.actormesh.router.keyed;

import io.actormesh.router.EndpointSet;
import java.util.Collection;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The instance label that lists the operations that a host deduplicates. A host ignores the
 * idempotency keys of any other operation.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class DeduplicatedOperations {

  /** The name of the label. Its value consists of operation names that are separated by commas. */
  public static final String LABEL = "actormesh.deduplicated";

  private DeduplicatedOperations() {}

  public static String toLabelValue(Collection<String> operations) {
    return String.join(",", operations);
  }

  /** Returns whether any of the endpoints deduplicates the operation. */
  public static boolean isInAny(EndpointSet endpoints, String operation) {
    return endpoints.endpoints().stream()
        .anyMatch(each -> contains(each.info().labels(), operation));
  }

  /** Returns whether an instance with the given labels deduplicates the operation. */
  public static boolean contains(Map<String, String> labels, String operation) {
    String names = labels.get(LABEL);
    return names != null && ("," + names + ",").contains("," + operation + ",");
  }
}
