package io.actormesh.membership.arbiter;

import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's latest knowledge of the arbiter.
 *
 * @param own the state of this node's row
 * @param listed the rows of the other processes that have not stopped
 * @param unlisted the members that claim to use the arbiter, but have never appeared in it
 * @param renewing the processes that this node has just seen renew, with the milliseconds since
 *     then
 * @param outsiders the running processes that have not joined this node's mesh in the usual time
 * @param claimWait the wait of this node's claim, or null unless it has found no mesh to join
 */
public record ArbiterStatus(
    ArbiterRow.State own,
    List<ArbiterRow> listed,
    List<NodeId> unlisted,
    Map<NodeId, Long> renewing,
    List<NodeId> outsiders,
    @Nullable ClaimWait claimWait) {}
