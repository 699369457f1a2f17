package io.actormesh.membership.formation;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The members of the mesh as a node last saw them.
 *
 * @param changedAt the wall-clock time of the last membership change, in milliseconds. All members
 *     record a change at about the same time, so the most recent record is authoritative
 * @param members the names of the members that could keep the mesh running, by cluster address
 * @param outdated whether the node may have failed to save a later change. Older releases ignore
 *     this field
 */
public record KnownMesh(long changedAt, Map<String, String> members, boolean outdated) {

  /** The value for a node that has no known mesh. */
  static final KnownMesh NONE = new KnownMesh(0, Map.of());

  public KnownMesh {
    members = Map.copyOf(members);
  }

  /** Creates a list that is up to date. */
  public KnownMesh(long changedAt, Map<String, String> members) {
    this(changedAt, members, false);
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  /** Returns a copy without the permanently lost nodes, which are given by name or address. */
  KnownMesh without(Set<String> lost) {
    return new KnownMesh(
        changedAt,
        members.entrySet().stream()
            .filter(member -> !lost.contains(member.getKey()))
            .filter(member -> !lost.contains(member.getValue()))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)),
        outdated);
  }
}
