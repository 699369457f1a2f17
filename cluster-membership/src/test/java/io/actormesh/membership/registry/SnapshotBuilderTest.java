package io.actormesh.membership.registry;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.ServiceInstance;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotBuilderTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId OTHER = new NodeId("127.0.0.1:2", 1);
  private static final NodeEntry LOCAL_ENTRY = entry(SELF, NodeState.READY, InstanceState.READY);

  @ParameterizedTest
  @CsvSource({
    // status,  reachable, node,     instance, in the snapshot, selectable
    "UP,        true,      READY,    READY,    true,  true",
    "WEAKLY_UP, true,      READY,    READY,    true,  true",
    "JOINING,   true,      READY,    READY,    true,  true",
    "UP,        true,      STARTING, READY,    true,  false",
    "UP,        true,      DRAINING, READY,    true,  false",
    "UP,        true,      READY,    SERVING,  true,  false",
    "UP,        false,     READY,    READY,    true,  false",
    "LEAVING,   true,      READY,    READY,    true,  false",
    "EXITING,   true,      READY,    READY,    true,  false",
    "DOWN,      true,      READY,    READY,    false, false",
  })
  void instanceIsSelectableOnlyIfReadyOnActiveReachableMember(
      MemberStatus status,
      boolean reachable,
      NodeState node,
      InstanceState instance,
      boolean present,
      boolean selectable) {
    RegistrySnapshot snapshot =
        snapshot(entry(OTHER, node, instance), member(OTHER, status, reachable));
    assertThat(snapshot.entry(OTHER).isPresent()).isEqualTo(present);
    assertThat(snapshot.instances("cart").stream().filter(i -> i.nodeId().equals(OTHER)))
        .hasSize(present ? 1 : 0)
        .allMatch(i -> i.selectable() == selectable);
  }

  @ParameterizedTest
  @CsvSource({
    // members, observers, unreachable
    "2,  1,         true",
    "3,  3,         false",
    "5,  5,         false",
    "5,  4 5,       false",
    "5,  1,         true",
    "5,  3 4 5,     true",
    "50, 3 4,       false",
    "50, 3 4 5,     true",
  })
  void memberIsUnreachableIfThisNodeOrAMajorityOfItsMonitorsSuspectsIt(
      int members, String observers, boolean unreachable) {
    MembershipView view = MembershipView.empty(SELF);
    for (int port = 1; port <= members; port++) {
      view = view.with(member(id(port), MemberStatus.UP, port != 2));
    }
    Set<NodeId> ids =
        Stream.of(observers.split(" ", -1))
            .map(port -> id(Integer.parseInt(port)))
            .collect(toSet());
    view = view.withUnreachable(Map.of(OTHER, ids));

    RegistrySnapshot snapshot = SnapshotBuilder.of(1, LOCAL_ENTRY, EntryTable.empty(), view);

    assertThat(snapshot.unreachable().contains(OTHER)).isEqualTo(unreachable);
    assertThat(OtherMembers.responsive(view).contains(OTHER)).isEqualTo(!unreachable);
  }

  @ParameterizedTest
  @CsvSource({"9, false", "5, true"})
  void majorityDependsOnConfiguredNumberOfMonitors(int monitors, boolean unreachable) {
    MembershipView view = MembershipView.empty(SELF, monitors);
    for (int port = 1; port <= 12; port++) {
      view = view.with(member(id(port), MemberStatus.UP, port != 2));
    }
    view = view.withUnreachable(Map.of(OTHER, Set.of(id(3), id(4), id(5))));

    assertThat(view.isUnreachableFromSelf(view.member(OTHER).orElseThrow())).isEqualTo(unreachable);
  }

  private static NodeId id(int port) {
    return new NodeId("127.0.0.1:" + port, 1);
  }

  @Test
  void includesLocalEntryBeforeNodeHasJoined() {
    RegistrySnapshot snapshot =
        SnapshotBuilder.of(1, LOCAL_ENTRY, EntryTable.empty(), MembershipView.empty(SELF));
    assertThat(snapshot.instances("cart")).extracting(ServiceInstance::nodeId).containsOnly(SELF);
    assertThat(snapshot.candidateNodes()).containsExactly(SELF);
  }

  @Test
  void ignoresEntryOfAnotherIncarnation() {
    NodeId restarted = new NodeId(OTHER.address(), 2);
    RegistrySnapshot snapshot =
        snapshot(
            entry(OTHER, NodeState.READY, InstanceState.READY),
            member(restarted, MemberStatus.UP, true));
    assertThat(snapshot.entries()).containsOnlyKeys(SELF);
  }

  @Test
  void ignoresEntryOfNonMember() {
    EntryTable table = EntryTable.empty().merge(entry(OTHER, NodeState.READY, InstanceState.READY));
    RegistrySnapshot snapshot =
        SnapshotBuilder.of(1, LOCAL_ENTRY, table, MembershipView.empty(SELF));
    assertThat(snapshot.entries()).containsOnlyKeys(SELF);
  }

  @Test
  void unknownServiceHasNoInstances() {
    assertThat(RegistrySnapshot.initial(LOCAL_ENTRY).instances("nothing")).isEmpty();
    assertThat(RegistrySnapshot.initial(LOCAL_ENTRY).services()).isEqualTo(Set.of("cart"));
  }

  @Test
  void contentComparisonIgnoresVersion() {
    MembershipView view = MembershipView.empty(SELF);
    RegistrySnapshot one = SnapshotBuilder.of(1, LOCAL_ENTRY, EntryTable.empty(), view);
    RegistrySnapshot two = SnapshotBuilder.of(2, LOCAL_ENTRY, EntryTable.empty(), view);
    RegistrySnapshot changed =
        SnapshotBuilder.of(2, LOCAL_ENTRY.withState(NodeState.DRAINING), EntryTable.empty(), view);
    assertThat(SnapshotBuilder.sameContent(one, two)).isTrue();
    assertThat(SnapshotBuilder.sameContent(one, changed)).isFalse();
  }

  private static RegistrySnapshot snapshot(NodeEntry other, Member member) {
    MembershipView view =
        MembershipView.empty(SELF)
            .with(member)
            .withUnreachable(member.reachable() ? Map.of() : Map.of(member.id(), Set.of(SELF)));
    return SnapshotBuilder.of(1, LOCAL_ENTRY, EntryTable.empty().merge(other), view);
  }

  private static Member member(NodeId id, MemberStatus status, boolean reachable) {
    return new Member(id, status, reachable, Instant.EPOCH, "1", Set.of());
  }

  private static NodeEntry entry(NodeId id, NodeState state, InstanceState instance) {
    NodeDescriptor node = new NodeDescriptor(id, "n", "", "1", Map.of(), "127.0.0.1", 1, 0, 0);
    ServiceEntry cart =
        new ServiceEntry("cart", "", List.of(new InstanceEntry(0, instance, 1)), false);
    return new NodeEntry(node, state, 1, Map.of("cart", cart));
  }
}
