package io.actormesh.membership.formation.arbiter;

import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.rule.Obstacle;

/** Builds the messages of {@link DatabaseCheck}. */
final class DatabaseDiagnosis {

  static final Obstacle PENDING =
      new Obstacle("it has not reached its database yet", "Check the database server.");

  private static final String CORRECT_URL =
      "Set actormesh.state.url (MESH_STATE_URL) to that database, or correct the DNS record or proxy"
          + " behind the URL, and restart this node.";

  private static final String SEPARATE_COPY =
      " To run a separate mesh on a copy, give it another actormesh.cluster.name.";

  private DatabaseDiagnosis() {}

  /**
   * Returns the obstacle of a peer with another database.
   *
   * @param declared whether the peer is a seed node or a discovered node, and not only a member of
   *     this node's previous cluster
   */
  static Obstacle other(String node, DatabaseReport own, DatabaseReport peer, boolean declared) {
    return new Obstacle(
        mismatch(node, own, peer),
        CORRECT_URL
            + " To run a separate mesh, "
            + (declared
                ? "remove the nodes of that mesh from this node's seeds or discovery."
                : "delete members.json in this node's policy directory."));
  }

  static Obstacle replica(String node, DatabaseReport own, DatabaseReport peer) {
    return new Obstacle(
        mismatch(node, own, peer) + ", but a replica of it",
        CORRECT_URL
            + " To move to the replica, stop all nodes before you start any of them on it.");
  }

  static Obstacle subscriber(String node, DatabaseReport own) {
    return new Obstacle(
        "its database "
            + own.location()
            + " is a logical replica that still receives changes, and node "
            + node
            + " cannot confirm that it uses the same one",
        CORRECT_URL
            + " If the mesh has moved to the replica, disable the subscription with ALTER SUBSCRIPTION.");
  }

  static Obstacle forked(String node, DatabaseReport own, DatabaseReport peer) {
    return new Obstacle(
        mismatch(node, own, peer)
            + ": the two servers have a common history, so one is a former primary or a physical copy",
        "Stop a former primary, or make it a standby. Otherwise, correct actormesh.state.url"
            + " (MESH_STATE_URL) or the DNS record or proxy behind it, and restart this node."
            + SEPARATE_COPY);
  }

  static Obstacle unproven(String node, DatabaseReport own, DatabaseReport peer) {
    if (!own.connected()) {
      return new Obstacle(
          "it cannot reach its database "
              + own.location()
              + " to compare it with that of node "
              + node,
          "Check the database server, and the URL and credentials in actormesh.state.");
    }
    return new Obstacle(
        "node "
            + node
            + " cannot reach its database "
            + peer.location()
            + ", and this node's database "
            + own.location()
            + " lacks that node's last write",
        "Restore the connection of that node, or stop it." + SEPARATE_COPY);
  }

  static Obstacle idleRow(String node, DatabaseReport own) {
    return new Obstacle(
        "node " + node + " does not renew its row in this node's database " + own.location(),
        "If that node has lost its connection to the database, restore the connection or stop the"
            + " node. If this database is a copy, empty its table actormesh_member.");
  }

  /** Returns a member's warning about a process that keeps trying to join. */
  static String stranger(String node, DatabaseReport own, DatabaseReport peer) {
    return "Node "
        + node
        + " cannot join this mesh, because its database "
        + peer.location()
        + " is not the database "
        + own.location()
        + " of this node. Correct its actormesh.state.url (MESH_STATE_URL), or stop it.";
  }

  private static String mismatch(String node, DatabaseReport own, DatabaseReport peer) {
    return "its database "
        + own.location()
        + " is not the database "
        + peer.location()
        + " of node "
        + node;
  }
}
