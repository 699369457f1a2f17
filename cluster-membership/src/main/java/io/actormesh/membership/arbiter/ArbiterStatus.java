package io.actormesh.membership.arbiter;

import io.actormesh.membership.NodeId;
import java.util.List;

/**
 * A node's latest knowledge of the arbiter.
 *
 * @param own the state of this node's row
 * @param listed the rows of the other processes that have not stopped
 * @param unlisted the members that claim to use the arbiter, but have never appeared in it
 */
public record ArbiterStatus(ArbiterRow.State own, List<ArbiterRow> listed, List<NodeId> unlisted) {}
