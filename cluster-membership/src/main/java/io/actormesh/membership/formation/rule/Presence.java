package io.actormesh.membership.formation.rule;

import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Set;

/**
 * The state of a node's lease and view, as its reply to a probe reports it. The field names are
 * part of the wire format.
 *
 * @param confirmed whether the node is a member that a majority currently confirms, and that admits
 *     joins
 * @param lacksMajority whether the node reports that it has no majority
 * @param ready whether the node serves calls
 * @param members the members of the node's view that are neither exiting nor down
 * @param lost the names or addresses of the nodes that an operator has declared lost on the node
 */
public record Presence(
    NodeId id,
    boolean confirmed,
    boolean lacksMajority,
    boolean ready,
    List<NodeId> members,
    Set<String> lost) {}
