package io.actormesh.membership.formation;

import java.util.List;

/**
 * The result of probing another node while forming a cluster.
 *
 * @param standing whether it may belong to a mesh
 * @param name what it calls itself; empty if it has not said so
 * @param known the mesh that it knew last
 * @param promised whether it joins this node if this one forms a mesh, and no other
 * @param members addresses of the members that it sees now; empty if it belongs to no mesh
 * @param clusterId the id of its cluster, or of the one that it remembers; empty if it has none
 */
record ProbeResult(
    Standing standing,
    String name,
    KnownMesh known,
    boolean promised,
    List<String> members,
    String clusterId) {

  ProbeResult {
    members = List.copyOf(members);
  }

  /** Of a node that belongs to no mesh, or does not say who else does. */
  ProbeResult(Standing standing, String name, KnownMesh known, boolean promised) {
    this(standing, name, known, promised, List.of(), "");
  }

  enum Standing {
    /** It answers, and belongs to no mesh. */
    FREE,
    /** Its machine refuses connections: there is no node. */
    ABSENT,
    /** Neither its port nor its machine answers. */
    OUT_OF_REACH,
    /** It takes connections and says nothing: it may be busy. */
    SILENT,
    /** It belongs to a mesh. */
    MEMBER;

    /** Whether it may be a member without this node's hearing of it. */
    boolean unknown() {
      return this == OUT_OF_REACH || this == SILENT;
    }
  }

  static ProbeResult of(Standing standing) {
    return new ProbeResult(standing, "", KnownMesh.NONE, false);
  }
}
