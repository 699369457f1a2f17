package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects few members whose removal leaves no broken link. Nodes with the same reports select the
 * same members.
 *
 * <p>The smallest such set is a minimum vertex cover, which this class approximates by repeatedly
 * taking the member with the most bad links. The result is exact if one member or one side of a
 * partition is at fault. Links that are only late also count, because the links of a faulty member
 * do not break at the same moment. That idea comes from Lalith Suresh et al., "Stable and
 * Consistent Membership at Scale with Rapid", 2018.
 */
final class Nomination {

  /**
   * A member with the properties that break ties.
   *
   * @param silent whether the nominating node does not hear the member
   * @param troubles the number of its links that were late recently
   * @param startedAt its start time. The oldest member runs the singletons, so it is kept
   */
  record Candidate(NodeId id, boolean joining, boolean silent, int troubles, long startedAt) {}

  private static final class Vertex {
    final Candidate candidate;
    final Set<Vertex> late = new HashSet<>();
    final Set<Vertex> broken = new HashSet<>();

    /** The number of bad links to established members. Links to joining members do not count. */
    int degree;

    Vertex(Candidate candidate) {
      this.candidate = candidate;
    }

    void link(Vertex other, boolean isBroken) {
      if (late.add(other) && !other.candidate.joining()) {
        degree++;
      }
      if (isBroken) {
        broken.add(other);
      }
    }

    void unlink(Vertex other) {
      broken.remove(other);
      if (late.remove(other) && !other.candidate.joining()) {
        degree--;
      }
    }
  }

  private static final Comparator<Vertex> BLAME =
      Comparator.comparingInt((Vertex vertex) -> vertex.degree)
          .thenComparing(
              vertex -> vertex.candidate,
              Comparator.comparing(Candidate::joining)
                  .thenComparing(Candidate::silent)
                  .thenComparingInt(Candidate::troubles)
                  .thenComparingLong(Candidate::startedAt)
                  .thenComparing(Candidate::id, Majority.NODES));

  private final Map<NodeId, Vertex> vertices = new HashMap<>();

  void add(Candidate candidate) {
    vertices.put(candidate.id(), new Vertex(candidate));
  }

  /** Adds the bad links that a member reports. Links to members that were not added are ignored. */
  void report(NodeId observer, List<NodeId> late, List<NodeId> broken) {
    late.forEach(subject -> link(observer, subject, false));
    broken.forEach(subject -> link(observer, subject, true));
  }

  private void link(NodeId observer, NodeId subject, boolean isBroken) {
    Vertex first = vertices.get(observer);
    Vertex second = vertices.get(subject);
    if (first != null && second != null) {
      first.link(second, isBroken);
      second.link(first, isBroken);
    }
  }

  /** Returns the members to remove. Call this method once. */
  List<NodeId> select() {
    List<NodeId> selected = new ArrayList<>();
    List<Vertex> remaining = new ArrayList<>(vertices.values());
    remaining.removeIf(vertex -> vertex.broken.isEmpty());
    while (!remaining.isEmpty()) {
      Vertex worst = Collections.max(remaining, BLAME);
      selected.add(worst.candidate.id());
      worst.late.forEach(neighbor -> neighbor.unlink(worst));
      worst.broken.clear();
      remaining.removeIf(vertex -> vertex.broken.isEmpty());
    }
    return selected;
  }
}
