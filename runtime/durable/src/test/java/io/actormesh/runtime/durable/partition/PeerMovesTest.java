package io.actormesh.runtime.durable.partition;

import static io.actormesh.runtime.durable.partition.HandOffCluster.SERVICE;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerMovesTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId OTHER = new NodeId("127.0.0.1:2", 1);
  private static final NodeEntry OFFERING = HandOffCluster.entry(OTHER, 1, "3-4;9");

  private final PeerMoves peers = new PeerMoves(SERVICE);

  private static RegistrySnapshot snapshot(Set<NodeId> leaving, NodeEntry... entries) {
    return RegistrySnapshot.of(
        1, SELF, Stream.of(entries).collect(toMap(NodeEntry::id, one -> one)), Set.of(), leaving);
  }

  @Test
  void tracksMovesOfPeersButNotOfLocalNode() {
    peers.update(snapshot(Set.of(), OFFERING, HandOffCluster.entry(SELF, 1, "5;6")));

    assertThat(Stream.of(3, 4, 5, 9).filter(peers::isOutgoing)).containsExactly(3, 4);
    assertThat(Stream.of(3, 6, 9).filter(peers::isIncoming)).containsExactly(9);
  }

  @Test
  void offerOfTerminatingNodeRemainsUntilNodeIsRemoved() {
    peers.update(snapshot(Set.of(), OFFERING));

    peers.update(
        snapshot(Set.of(), OFFERING.withoutService(SERVICE).withState(NodeState.DRAINING)));
    assertThat(peers.isOutgoing(3)).as("the node's instance has stopped").isTrue();
    peers.update(snapshot(Set.of(OTHER)));
    assertThat(peers.isOutgoing(3)).as("marked as down").isTrue();
    peers.update(snapshot(Set.of()));
    assertThat(peers.isOutgoing(3)).as("removed").isFalse();
  }

  @Test
  void malformedLabelIsIgnored() {
    for (String label : new String[] {"", "3x", "4-3;", "-3", "3-9999", ";;3"}) {
      peers.update(snapshot(Set.of(), HandOffCluster.entry(OTHER, 1, label)));

      assertThat(peers.isOutgoing(3) || peers.isIncoming(3)).as(label).isFalse();
    }
  }

  @Test
  void offerNeedsConfirmationFromAllButLeavingNodesWithoutService() {
    EntryConfirmation selfOnly = new EntryConfirmation(Set.of(SELF), Set.of());
    EntryConfirmation both = new EntryConfirmation(Set.of(SELF, OTHER), Set.of());
    NodeEntry withoutService = OFFERING.withoutService(SERVICE);

    assertThat(PeerMoves.confirmedByAll(SERVICE, both, snapshot(Set.of(), OFFERING))).isTrue();
    assertThat(PeerMoves.confirmedByAll(SERVICE, selfOnly, snapshot(Set.of(OTHER), withoutService)))
        .isTrue();
    assertThat(PeerMoves.confirmedByAll(SERVICE, selfOnly, snapshot(Set.of(OTHER), OFFERING)))
        .isFalse();
    assertThat(PeerMoves.confirmedByAll(SERVICE, selfOnly, snapshot(Set.of(), withoutService)))
        .isFalse();
  }

  @Test
  void offerIsUnconfirmedWhileMemberWithoutEntryIsUnresponsive() {
    EntryConfirmation silent = new EntryConfirmation(Set.of(SELF), Set.of(OTHER));
    EntryConfirmation notQueried = new EntryConfirmation(Set.of(SELF), Set.of());
    RegistrySnapshot unreachable = RegistrySnapshot.of(1, SELF, Map.of(), Set.of(OTHER), Set.of());

    assertThat(PeerMoves.confirmedByAll(SERVICE, silent, snapshot(Set.of()))).isFalse();
    assertThat(PeerMoves.confirmedByAll(SERVICE, notQueried, unreachable)).isFalse();
  }
}
