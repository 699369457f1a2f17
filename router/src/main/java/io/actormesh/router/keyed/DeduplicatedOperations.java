package io.actormesh.router.keyed;

import java.util.Collection;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The instance label that lists the operations that a host deduplicates. A host whose version of
 * the contract does not deduplicate an operation ignores its idempotency keys and lacks the entry.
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

  /** Returns whether an instance with the given labels deduplicates the operation. */
  public static boolean contains(Map<String, String> labels, String operation) {
    return ("," + labels.getOrDefault(LABEL, "") + ",").contains("," + operation + ",");
  }
}
