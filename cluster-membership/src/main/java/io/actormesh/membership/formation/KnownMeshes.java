package io.actormesh.membership.formation;

import io.actormesh.membership.formation.ProbeResult.Standing;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges what several nodes remember of the mesh and drops outdated members. */
final class KnownMeshes {

  /**
   * All members note a change at about the same time. What is older than this against the newest is
   * of a node that was away since.
   */
  private static final long SAME_TIME_MILLIS = Duration.ofMinutes(10).toMillis();

  private record Known(String holder, String name, KnownMesh mesh) {

    /** Whether the node was a member to the end, and did not leave before. */
    boolean crashed() {
      return mesh.members().containsKey(holder)
          || (!name.isEmpty() && mesh.members().containsValue(name));
    }
  }

  private final Map<String, ProbeResult> nodes;
  private final List<Known> newest;

  /**
   * Collects what is known.
   *
   * @param nodes all nodes that are listed or remembered, by their addresses
   * @param lost names or addresses of nodes that will not come back
   */
  KnownMeshes(Map<String, ProbeResult> nodes, Set<String> lost) {
    this.nodes = nodes;
    long latest =
        nodes.values().stream().mapToLong(node -> node.known().changedAt()).max().orElse(0);
    this.newest =
        nodes.entrySet().stream()
            .filter(node -> latest - node.getValue().known().changedAt() <= SAME_TIME_MILLIS)
            .map(
                node ->
                    new Known(
                        node.getKey(),
                        node.getValue().name(),
                        node.getValue().known().without(lost)))
            .filter(known -> !known.mesh().isEmpty())
            .toList();
  }

  /** Whether a node that is here was a member to the end. */
  boolean crashed() {
    return newest.stream().anyMatch(Known::crashed);
  }

  /**
   * Whether the nodes that are here can go on with the mesh, so that the others cannot. A node that
   * has not been started counts among the others: it may have seen a later state of the mesh.
   */
  boolean quorum(Majority majority) {
    return newest.stream()
        .allMatch(
            known -> {
              Map<Boolean, List<String>> parts =
                  members(known)
                      .collect(
                          Collectors.partitioningBy(
                              this::here,
                              Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
              return majority.goesOn(
                  parts.getOrDefault(true, List.of()), parts.getOrDefault(false, List.of()));
            });
  }

  /** Members that are not here, for people. */
  List<String> missing() {
    return newest.stream()
        .flatMap(KnownMeshes::members)
        .filter(member -> !here(member))
        .map(member -> (member.getValue() + " (" + member.getKey() + ")").strip())
        .distinct()
        .sorted()
        .toList();
  }

  /** Addresses of all members. */
  Stream<String> addresses() {
    return newest.stream().flatMap(KnownMeshes::members).map(Map.Entry::getKey).distinct().sorted();
  }

  /** Addresses of the members that are not here by another address either. */
  Stream<String> absentees() {
    return newest.stream()
        .flatMap(KnownMeshes::members)
        .filter(member -> !here(member))
        .map(Map.Entry::getKey)
        .distinct();
  }

  private static Stream<Map.Entry<String, String>> members(Known known) {
    return known.mesh().members().entrySet().stream();
  }

  /** Returns the addresses of the nodes that are here and were members, at any address. */
  Stream<String> returned() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().standing() == Standing.FREE)
        .filter(node -> isMemberName(node.getValue().name()))
        .map(Map.Entry::getKey)
        .sorted();
  }

  private boolean isMemberName(String name) {
    return !name.isEmpty()
        && newest.stream().anyMatch(known -> known.mesh().members().containsValue(name));
  }

  /**
   * Returns whether a member is present under its name, or a new node has taken its address. A
   * member that has moved to another member's address does not count for both.
   */
  private boolean here(Map.Entry<String, String> member) {
    ProbeResult answer = nodes.get(member.getKey());
    return (answer != null && answer.standing() == Standing.FREE && !isMemberName(answer.name()))
        || (!member.getValue().isEmpty()
            && nodes.values().stream()
                .filter(node -> node.standing() == Standing.FREE)
                .anyMatch(node -> node.name().equals(member.getValue())));
  }
}
