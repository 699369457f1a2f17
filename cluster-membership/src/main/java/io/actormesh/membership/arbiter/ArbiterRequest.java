package io.actormesh.membership.arbiter;

import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One exchange with the arbiter, which applies the changes, the predecessors, the claim and the
 * renewal in this order. A request that arrives late or twice does no harm.
 *
 * @param own the renewal, which inserts a missing row. It is ignored if the row has a later one, or
 *     if the row has ended and the new state is not {@code STOPPED}. It never lowers the state
 * @param token the highest fencing token that the sender knows
 * @param watched the processes whose rows the reply must contain even if they have stopped
 * @param changes the states to which other rows advance, provided that the sender is a voter
 * @param predecessors the rows to stop because the sender holds the directory of their processes. A
 *     row that has been renewed since it was read is not stopped
 * @param claim the rows to stop so that the sender becomes the only voter, or null. The claim fails
 *     as a whole if the sender has ended, or if a row whose state is later than the sender's has
 *     not stopped and is not listed with its current renewal
 */
public record ArbiterRequest(
    ArbiterRow own,
    long token,
    Set<NodeId> watched,
    Map<NodeId, ArbiterRow.State> changes,
    List<ArbiterRow> predecessors,
    @Nullable List<ArbiterRow> claim) {}
