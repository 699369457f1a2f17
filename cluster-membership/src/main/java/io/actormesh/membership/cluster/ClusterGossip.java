package io.actormesh.membership.cluster;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.HostPort;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;

/** The gossip of a Pekko cluster. */
record ClusterGossip(Cluster cluster) implements Gossip {

  @Override
  public State state() {
    CurrentClusterState state = cluster.state();
    return new State(
        state.getSeenBy().stream().map(MemberConverter::hostPort).collect(Collectors.toSet()),
        cluster.selfMember().address().equals(state.getLeader()));
  }

  @Override
  public void down(NodeId member) {
    Address address =
        HostPort.parse("member address", member.address())
            .addressLike(cluster.selfMember().address());
    cluster.manager().tell(new Down(address));
  }
}
