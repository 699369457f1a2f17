package io.actormesh.router;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that are assumed to make the same calls as this node, because they are in the same zone
 * and host the same services. Every node derives the same order from the registry, so the nodes can
 * divide a service's endpoints among themselves without exchanging messages.
 *
 * @param labels the labels of each node, including this node, in {@link #NODE_ORDER}; empty if the
 *     callers are unknown
 * @param index the position of this node in {@code labels}
 * @hidden
 */
@ApiStatus.Internal
public record CallerRing(List<Map<String, String>> labels, int index) {

  /** The ring of a caller that is not in the registry. */
  public static final CallerRing UNKNOWN = new CallerRing(List.of(), 0);

  /**
   * The order of node addresses on the rings of callers and of hosts. Addresses are hashed because
   * nodes with consecutive addresses tend to start and fail together.
   */
  public static final Comparator<String> NODE_ORDER =
      Comparator.<String>comparingLong(KeyHash::of).thenComparing(Comparator.naturalOrder());

  public CallerRing {
    labels = List.copyOf(labels);
  }

  /** Returns the number of callers, or 0 if they are unknown. */
  public int size() {
    return labels.size();
  }

  /** Returns the ring of the callers that have the same value for a label as this node. */
  public CallerRing withSameLabel(String name) {
    if (labels.isEmpty()) {
      return this;
    }
    String value = labels.get(index).get(name);
    return new CallerRing(
        withLabel(labels, name, value), withLabel(labels.subList(0, index), name, value).size());
  }

  private static List<Map<String, String>> withLabel(
      List<Map<String, String>> nodes, String name, @Nullable String value) {
    return nodes.stream().filter(node -> Objects.equals(node.get(name), value)).toList();
  }
}
