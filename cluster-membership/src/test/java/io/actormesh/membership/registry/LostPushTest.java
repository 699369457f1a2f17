package io.actormesh.membership.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.cluster.ClusterSettings;
import io.actormesh.membership.cluster.Membership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests registry replication between two nodes when the direct messages of one node are lost. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class LostPushTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final PeerRegistries DROP_ALL =
      new PeerRegistries() {
        @Override
        public void tell(NodeId peer, RegistryMessage message) {}

        @Override
        public void retain(Set<NodeId> members) {}
      };

  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private ActorSystem<Void> sender;
  private ActorSystem<Void> receiver;

  @BeforeEach
  void formCluster() {
    sender = system();
    receiver = system();
    Cluster first = Cluster.get(sender);
    first.manager().tell(Join.create(first.selfMember().address()));
    Cluster.get(receiver).manager().tell(Join.create(first.selfMember().address()));
    await()
        .atMost(TIMEOUT)
        .until(() -> countUpMembers(sender) == 2 && countUpMembers(receiver) == 2);
  }

  @AfterEach
  void terminate() throws Exception {
    systems.forEach(ActorSystem::terminate);
    for (ActorSystem<Void> system : systems) {
      system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void lostPushIsReplicatedThroughDistributedDataAndConfirmed() throws Exception {
    ReplicatedRegistry receiverRegistry = start(receiver, remotePeers(receiver));
    ReplicatedRegistry senderRegistry = start(sender, DROP_ALL);
    await().atMost(TIMEOUT).until(() -> receiverRegistry.snapshot().entry(id(sender)).isPresent());

    EntryConfirmation confirmation = publish(senderRegistry, "cart");

    assertThat(confirmation.confirmedBy()).containsExactlyInAnyOrder(id(sender), id(receiver));
    assertThat(receiverRegistry.snapshot().entry(id(sender)))
        .hasValueSatisfying(entry -> assertThat(entry.services()).containsOnlyKeys("cart"));
  }

  @Test
  void sendsDeltaFirstAndFullEntryIfDeltaIsLost() throws Exception {
    start(receiver, remotePeers(receiver));
    PeerRegistries remote = remotePeers(sender);
    List<RegistryMessage> sent = new CopyOnWriteArrayList<>();
    AtomicInteger deltas = new AtomicInteger();
    ReplicatedRegistry senderRegistry =
        start(
            sender,
            new PeerRegistries() {
              @Override
              public void tell(NodeId peer, RegistryMessage message) {
                sent.add(message);
                // Drop the first delta to simulate message loss.
                if (!(message instanceof RegistryMessage.Amend) || deltas.incrementAndGet() > 1) {
                  remote.tell(peer, message);
                }
              }

              @Override
              public void retain(Set<NodeId> members) {}
            });
    assertThat(publish(senderRegistry, "orders").isComplete()).isTrue();

    for (NodeState state : List.of(NodeState.DRAINING, NodeState.READY)) {
      sent.clear();
      EntryConfirmation confirmation =
          senderRegistry
              .publish(entry -> entry.withState(state))
              .toCompletableFuture()
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

      assertThat(confirmation.confirmedBy()).contains(id(receiver));
      assertThat(sent.stream().filter(message -> !(message instanceof RegistryMessage.Holds)))
          .first()
          .isInstanceOf(RegistryMessage.Amend.class);
    }
  }

  @Test
  void lateNodeReceivesPreviouslyPublishedEntries() {
    ReplicatedRegistry senderRegistry = start(sender, DROP_ALL);
    senderRegistry.publish(offering("early"));

    ReplicatedRegistry late = start(receiver, DROP_ALL);

    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                late.snapshot()
                    .entry(id(sender))
                    .filter(entry -> entry.services().containsKey("early"))
                    .isPresent());
    assertThat(ReplicaReader.keys(receiver))
        .containsExactlyInAnyOrder(id(sender).toString(), id(receiver).toString());
  }

  private ReplicatedRegistry start(ActorSystem<Void> system, PeerRegistries peers) {
    // The timeout is longer than the default, because Distributed Data can be slow on a busy
    // machine.
    RegistrySettings settings =
        new RegistrySettings(TIMEOUT, Duration.ofMillis(300), Duration.ofSeconds(60), 192 * 1024);
    NodeDescriptor node =
        new NodeDescriptor(id(system), "n", "", "1", Map.of(), "127.0.0.1", 1, 0, 0);
    ReplicatedRegistry registry =
        ReplicatedRegistry.start(
            system,
            NodeEntry.starting(node),
            settings,
            InstantSource.system(),
            ForkJoinPool.commonPool(),
            peers);
    registry.onMembersChanged(
        MembershipView.empty(id(system)).with(member(id(sender))).with(member(id(receiver))));
    return registry;
  }

  private static PeerRegistries remotePeers(ActorSystem<Void> system) {
    return new RemotePeers(new PeerActors<>(system, "actormesh-registry"));
  }

  private static EntryConfirmation publish(ReplicatedRegistry registry, String service)
      throws Exception {
    return registry
        .publish(offering(service))
        .toCompletableFuture()
        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static UnaryOperator<NodeEntry> offering(String service) {
    return entry ->
        entry
            .withState(NodeState.READY)
            .withService(new ServiceEntry(service, "schema", List.of(), false));
  }

  private static Member member(NodeId id) {
    return new Member(id, MemberStatus.UP, true, Instant.EPOCH, "1", Set.of());
  }

  private static NodeId id(ActorSystem<?> system) {
    return Membership.nodeId(system);
  }

  private static long countUpMembers(ActorSystem<?> system) {
    return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
        .filter(member -> member.status().toString().equals("Up"))
        .count();
  }

  private ActorSystem<Void> system() {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "membership",
            ClusterConfig.of(ClusterSettings.forTests()).withFallback(ConfigFactory.load()));
    systems.add(system);
    return system;
  }
}
