package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.TIMEOUT;
import static io.actormesh.membership.cluster.TestNode.join;
import static io.actormesh.membership.cluster.TestNode.offering;
import static io.actormesh.membership.cluster.TestNode.selectable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.registry.ReplicaReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests nodes that join late, leave gracefully, or crash. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class JoinAndLeaveTest {

  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void terminate() {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(TestNode::close);
  }

  @Test
  void lateNodeReceivesAllEntriesAndItsEntryIsDeletedAfterCrash() {
    Membership first = startAndJoin(node("first"));
    // The third node ensures that the surviving nodes are a majority.
    TestNode witness = node("witness");
    startAndJoin(witness);
    TestNode.await(first.registry().publish(offering("early")));

    // A late joiner has all registry entries as soon as its join completes.
    TestNode late = node("late");
    Membership second = startAndJoin(late);
    assertThat(selectable(second.registry().snapshot(), "early")).containsExactly(first.self());

    TestNode.await(second.registry().publish(offering("late")));
    assertThat(selectable(first.registry().snapshot(), "late")).containsExactly(late.id());

    // The entry is also replicated to the other nodes through Distributed Data.
    String key = late.id().toString();
    await().atMost(TIMEOUT).until(() -> ReplicaReader.keys(witness.system).contains(key));

    // A killed node's entry is not selectable while the node is unreachable, and is deleted when
    // the node is removed.
    Set<NodeId> observers = ConcurrentHashMap.newKeySet();
    first.subscribe(view -> observers.addAll(view.unreachableFor(late.id())));
    late.kill();
    await().atMost(TIMEOUT).until(() -> selectable(first.registry().snapshot(), "late").isEmpty());
    await().atMost(TIMEOUT).until(() -> first.view().member(late.id()).isEmpty());
    // The majority can remove the node before Pekko's failure detector has any observation.
    assertThat(observers).isSubsetOf(first.self(), witness.id());
    assertThat(first.registry().snapshot().entry(late.id())).isEmpty();
    for (TestNode survivor : List.of(nodes.get(0), witness)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(ReplicaReader.keys(survivor.system))
                      .containsExactlyInAnyOrder(
                          nodes.get(0).id().toString(), witness.id().toString()));
    }
    assertThat(first.view().members())
        .hasSize(2)
        .allMatch(member -> member.status() == MemberStatus.UP && member.reachable());
    assertThat(TestNode.await(first.registry().publish(offering("alone"))).isComplete()).isTrue();
  }

  @Tag("full")
  @Test
  void nodeWhoseClusterExtensionShutsDownRevokesNoOtherMember() {
    Membership first = startAndJoin(node("first"));
    Membership second = startAndJoin(node("second"));
    TestNode stopping = node("stopping");
    startAndJoin(stopping);

    // This is the last step of a graceful exit, at which the node can still send heartbeats.
    org.apache.pekko.cluster.Cluster.get(stopping.system).shutdown();

    for (Membership survivor : List.of(first, second)) {
      await().atMost(TIMEOUT).until(() -> survivor.view().member(stopping.id()).isEmpty());
      await().atMost(TIMEOUT).until(survivor.lease()::isHeld);
      assertThat(survivor.view().members()).hasSize(2);
    }
  }

  @Tag("full")
  @Test
  void nodeRestartedAtSameAddressIsNewIncarnation() {
    Membership first = startAndJoin(node("first"));
    TestNode witness = node("witness");
    Membership second = startAndJoin(witness);
    TestNode crashed = node("crashed");
    TestNode.await(startAndJoin(crashed).registry().publish(offering("old")));
    List<RegistrySnapshot> snapshots = new CopyOnWriteArrayList<>();
    first.registry().subscribe(snapshots::add);

    // Restart immediately, while the other nodes still treat the old incarnation as a member.
    crashed.kill();
    TestNode restarted = restart(crashed);
    TestNode.await(startAndJoin(restarted).registry().publish(offering("new")));

    assertThat(restarted.address).isEqualTo(crashed.address);
    assertThat(restarted.id()).isNotEqualTo(crashed.id());
    for (Membership survivor : List.of(first, second)) {
      RegistrySnapshot snapshot = survivor.registry().snapshot();
      assertThat(snapshot.entries())
          .containsOnlyKeys(nodes.get(0).id(), witness.id(), restarted.id());
      assertThat(snapshot.services()).containsExactly("new");
    }
    // The entry of the old incarnation is also deleted from Distributed Data.
    String[] keys = keys(nodes.get(0), witness, restarted);
    for (TestNode node : List.of(nodes.get(0), witness, restarted)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(ReplicaReader.keys(node.system)).containsExactlyInAnyOrder(keys));
    }
    assertThat(snapshots)
        .filteredOn(snapshot -> snapshot.entry(restarted.id()).isPresent())
        .isNotEmpty()
        .allMatch(snapshot -> snapshot.entry(crashed.id()).isEmpty());
  }

  @Tag("full")
  @Test
  void unresponsiveNodeIsReportedAsUnconfirmedAfterTimeout() {
    Membership first = startAndJoin(node("first"));
    TestNode dying = node("dying");
    startAndJoin(dying);
    dying.kill();

    // The killed node is not marked unreachable yet, so the registry waits for its confirmation
    // until the timeout.
    EntryConfirmation confirmation = TestNode.await(first.registry().publish(offering("lonely")));

    assertThat(confirmation.confirmedBy()).containsExactly(first.self());
    assertThat(confirmation.unconfirmed()).isSubsetOf(dying.id());
    assertThat(selectable(first.registry().snapshot(), "lonely")).containsExactly(first.self());
  }

  @Tag("full")
  @Test
  void leavingNodeIsNotSelectableEvenIfItsEntryIsReady() {
    Membership first = startAndJoin(node("first"));
    Membership second = startAndJoin(node("second"));
    TestNode.await(second.registry().publish(offering("left")));
    List<RegistrySnapshot> snapshots = new CopyOnWriteArrayList<>();
    first.registry().subscribe(snapshots::add);
    NodeId leaver = second.self();

    TestNode.await(second.leave());

    await().atMost(TIMEOUT).until(() -> first.view().member(leaver).isEmpty());
    assertThat(snapshots)
        .anySatisfy(snapshot -> assertThat(snapshot.leaving()).contains(leaver))
        .allSatisfy(
            snapshot -> {
              if (snapshot.leaving().contains(leaver)) {
                assertThat(selectable(snapshot, "left")).isEmpty();
              }
            });
    TestNode.await(nodes.get(1).system.getWhenTerminated());
  }

  @Tag("full")
  @Test
  void leaveCompletesImmediatelyIfNodeHasNotJoined() {
    Membership membership = node("alone").start(FormationMethod.self());
    assertThat(membership.leave()).isCompleted();
  }

  @Tag("full")
  @Test
  void publishFailsAfterNodeHasStopped() {
    TestNode node = node("stopping");
    Membership membership = startAndJoin(node);
    node.close();
    assertThat(membership.registry().publish(offering("too-late")))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("stopped before its registry");
  }

  private TestNode node(String name) {
    TestNode node = TestNode.create(name);
    nodes.add(node);
    return node;
  }

  /** Creates a new incarnation of a killed node at the same address. */
  private TestNode restart(TestNode killed) {
    int port = killed.address.port();
    String artery = "pekko.remote.artery {canonical.port = " + port + ", bind.port = " + port + "}";
    TestNode node = TestNode.create("back", artery);
    nodes.add(node);
    return node;
  }

  private static String[] keys(TestNode... nodes) {
    return Stream.of(nodes).map(node -> node.id().toString()).toArray(String[]::new);
  }

  private Membership startAndJoin(TestNode node) {
    Membership membership = node.start(FormationMethod.seeds(List.of(nodes.get(0).address)));
    join(membership);
    return membership;
  }
}
