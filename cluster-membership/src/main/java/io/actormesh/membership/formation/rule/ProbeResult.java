package io.actormesh.membership.formation.rule;

import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.known.KnownMesh;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of probing another node while forming a cluster.
 *
 * @param status whether the node responded and whether it belongs to a mesh
 * @param name the name of the node, or empty if it did not report a name
 * @param known the node's last known mesh
 * @param promised whether the node has promised to join only the mesh that this node may form
 * @param members the addresses of the members in the node's current view; empty if it is not in a
 *     mesh
 * @param unavailable the subset of {@code members} that is unreachable, exiting or down
 * @param clusterId the ID of the node's current or previous cluster; empty if it has none
 * @param presence null if the node has not responded or has incompatible settings
 * @param database null if the node has not responded or has no database
 * @param linkClosed whether the node has failed to connect to the link port that the probe named
 */
public record ProbeResult(
    NodeStatus status,
    String name,
    KnownMesh known,
    boolean promised,
    List<String> members,
    List<String> unavailable,
    String clusterId,
    @Nullable Presence presence,
    @Nullable DatabaseReport database,
    boolean linkClosed) {

  public ProbeResult {
    members = List.copyOf(members);
    unavailable = List.copyOf(unavailable);
  }

  /** Creates a result for a node that has reported neither a database nor a closed link port. */
  public ProbeResult(
      NodeStatus status,
      String name,
      KnownMesh known,
      boolean promised,
      List<String> members,
      List<String> unavailable,
      String clusterId,
      @Nullable Presence presence) {
    this(status, name, known, promised, members, unavailable, clusterId, presence, null, false);
  }

  /** Creates a result for a node that is not in a mesh or did not report its members. */
  public ProbeResult(NodeStatus status, String name, KnownMesh known, boolean promised) {
    this(status, name, known, promised, List.of(), List.of(), "", null);
  }

  /** Returns whether the node is a member through which others may join. */
  public boolean admitsJoins() {
    return status == NodeStatus.MEMBER && (presence == null || presence.confirmed());
  }

  /** Returns whether the node has a member at the address, and can remove it by a vote. */
  public boolean hasMemberAt(String address) {
    return presence != null
        && presence.members().stream().anyMatch(id -> id.address().equals(address));
  }

  public boolean hasResponded() {
    return status == NodeStatus.UNJOINED || status == NodeStatus.MEMBER;
  }

  /** Returns the addresses of the members that a joining node must reach. */
  public List<String> reachableMembers() {
    return members.stream().filter(member -> !unavailable.contains(member)).toList();
  }

  public enum NodeStatus {
    /** The node responds and does not belong to a mesh. */
    UNJOINED,
    /**
     * No node is running at the address: the connection was refused or the host name does not
     * exist.
     */
    ABSENT,
    /** The connection attempt timed out or the host is unreachable. */
    UNREACHABLE,
    /** The node accepts connections but does not reply, possibly because it is overloaded. */
    UNRESPONSIVE,
    /** The node belongs to a mesh. */
    MEMBER;

    /** Returns whether the state of the node is unknown, so that it could be a member of a mesh. */
    public boolean isUnknown() {
      return this == UNREACHABLE || this == UNRESPONSIVE;
    }
  }

  public static ProbeResult of(NodeStatus status) {
    return new ProbeResult(status, "", KnownMesh.NONE, false);
  }
}
