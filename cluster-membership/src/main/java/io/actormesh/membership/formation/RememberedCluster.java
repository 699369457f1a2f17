package io.actormesh.membership.formation;

/**
 * The cluster that a node last belonged to.
 *
 * @param mesh its members
 * @param id its id; empty if the node has not learned one
 * @param self the address that this node had among the members; empty if it is unknown
 */
public record RememberedCluster(KnownMesh mesh, String id, String self) {

  static final RememberedCluster NONE = new RememberedCluster(KnownMesh.NONE, "", "");

  /**
   * Returns the name under which the other members remember this node. It differs from the present
   * name if that is derived from an address which has changed.
   */
  String memberName(String presentName) {
    String former = mesh.members().getOrDefault(self, "");
    return former.isEmpty() ? presentName : former;
  }
}
