package io.actormesh.runtime.durable.store;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other nodes, as a {@link StoreVerification} sees them. The requests block. */
interface StorePeers {

  /** Returns the other hosts of a service that verify their databases, oldest first. */
  List<NodeId> hosts(String service);

  /** Returns whether a node has announced that it is ready, even if it is now unreachable. */
  boolean isReady(NodeId node);

  /** Requests the status of each node. The result omits the nodes that do not reply. */
  Map<NodeId, Reply> statuses(List<NodeId> nodes);

  /** Requests that a node write this node's marker. Returns empty if it does not reply. */
  Optional<Reply> requestMarker(NodeId node, String token);

  /** Returns whether the check before the join has proved that a node has this node's database. */
  boolean sharesDatabase(NodeId node);

  /** Returns the database records by service, or empty if they cannot be read now. */
  Optional<Map<String, StoreRecord>> records();

  /** Records the database of a service in all members. Does not block. */
  void record(String service, StoreRecord record);

  /** Returns the name of a node, or its address if the name is unknown. */
  String name(NodeId node);
}
