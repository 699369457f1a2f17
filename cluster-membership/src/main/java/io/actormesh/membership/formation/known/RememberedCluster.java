package io.actormesh.membership.formation.known;

import java.util.HashSet;
import java.util.Set;

/**
 * The cluster that a node last belonged to.
 *
 * @param mesh the members of the cluster
 * @param id the cluster ID, or empty if the node has not learned it
 * @param self this node's address in that cluster, or empty if unknown
 */
public record RememberedCluster(KnownMesh mesh, String id, String self) {

  public static final RememberedCluster NONE = new RememberedCluster(KnownMesh.NONE, "", "");

  /** Returns a copy whose member list is marked as possibly outdated. */
  RememberedCluster asOutdated() {
    return new RememberedCluster(mesh.asOutdated(), id, self);
  }

  /** Returns whether the other list needs the same nodes, apart from this one, for a quorum. */
  boolean hasSameVoters(RememberedCluster other) {
    return withoutSelf(mesh.members().keySet())
            .equals(other.withoutSelf(other.mesh.members().keySet()))
        && withoutSelf(mesh.pending()).equals(other.withoutSelf(other.mesh.pending()));
  }

  private Set<String> withoutSelf(Set<String> addresses) {
    Set<String> others = new HashSet<>(addresses);
    others.remove(self);
    return others;
  }

  /**
   * Returns the name that this node has in the saved member list. This differs from the current
   * name if the name is derived from an address that has changed.
   */
  public String memberName(String currentName) {
    String former = mesh.members().getOrDefault(self, "");
    return former.isEmpty() ? currentName : former;
  }
}
