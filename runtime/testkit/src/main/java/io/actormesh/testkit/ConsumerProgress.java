package io.actormesh.testkit;

import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The check of whether the consumers of a mesh have caught up. All methods block.
 *
 * @param names the consumers to check, or an empty list for all of them
 */
record ConsumerProgress(Supplier<List<MeshNode>> nodes, List<String> names) {
  private static final int MAX_PARKED_KEYS = 5;

  void requireKnownNames() {
    Set<String> known = new TreeSet<>();
    nodes.get().forEach(node -> node.consumers().stats().forEach(each -> known.add(each.name())));
    if (known.containsAll(names)) {
      return;
    }
    nodes.get().forEach(node -> status(node).forEach(each -> known.add(each.name())));
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException("names: " + names + " (expected: any of " + known + ")");
    }
  }

  /** Returns a description of the work that remains, or empty if there is none. */
  Optional<String> check() {
    long before = delivered();
    try {
      for (MeshNode node : nodes.get()) {
        for (String name : node.consumers().behind()) {
          if (names.isEmpty() || names.contains(name)) {
            return Optional.of(describe(node, name));
          }
        }
      }
    } catch (StoreUnavailableException | CompletionException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    // A delivery during the check may have caused an event for a consumer that was checked earlier.
    return delivered() == before ? Optional.empty() : Optional.of("events are being delivered");
  }

  private long delivered() {
    return nodes.get().stream()
        .flatMap(node -> node.consumers().stats().stream())
        .filter(stats -> names.isEmpty() || names.contains(stats.name()))
        .mapToLong(ConsumerStats::delivered)
        .sum();
  }

  private String describe(MeshNode node, String name) {
    boolean runs =
        nodes.get().stream()
            .flatMap(each -> each.consumers().stats().stream())
            .anyMatch(stats -> stats.name().equals(name));
    if (!runs) {
      return name + " has pending events, and no node runs it";
    }
    return node.consumers().parked(name, MAX_PARKED_KEYS).toCompletableFuture().join().stream()
        .map(ConsumerProgress::describe)
        .collect(Collectors.joining("", name + " has pending events", ""));
  }

  private static String describe(ParkedKey parked) {
    return "; event "
        + parked.sequenceNumber()
        + " of key "
        + parked.key()
        + " failed with "
        + parked.error();
  }

  private static List<ConsumerStatus> status(MeshNode node) {
    return node.consumers().status().toCompletableFuture().join();
  }
}
