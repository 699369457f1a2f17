package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.keyed.MovingPartitions;
import io.actormesh.runtime.keyed.Retainer;
import io.actormesh.test.VirtualTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.Done;

/**
 * A simulated cluster whose nodes hand off a single partition. The test controls when registry
 * entries are delivered, when entities have stopped and when timers fire. An assertion fails if two
 * nodes would run the partition's entities at the same time, except for a key that the new owner
 * rejects.
 */
final class HandOffCluster {

  static final String SERVICE = "cart";
  static final int PARTITION = 7;
  static final String STUCK_KEY = "stuck";

  final List<Node> nodes = IntStream.range(0, 3).mapToObj(Node::new).toList();

  final class Node implements PartitionHandOff.Holder {

    final NodeId id;
    final PartitionHandOff handOff;
    boolean serving;
    CompletableFuture<Void> formerMembersStopped = CompletableFuture.completedFuture(null);

    List<Retainer> retainers = List.of();

    private final PeerRetentions retentions =
        new PeerRetentions(SERVICE, this::whenFormerMembersStopped, current -> retainers = current);
    private final List<Runnable> confirmations = new ArrayList<>();
    private Consumer<Set<String>> onRetained = keys -> {};
    private boolean retaining;
    private final VirtualTime time = new VirtualTime();
    private final Map<NodeId, NodeEntry> receivedEntries = new HashMap<>();
    private CompletableFuture<Done> stopped = CompletableFuture.completedFuture(Done.getInstance());
    private NodeEntry entry;

    Node(int number) {
      id = new NodeId("127.0.0.1:" + (number + 1), 1);
      handOff = new PartitionHandOff(SERVICE, this, time);
      entry = entry(id, 0, ";");
    }

    @Override
    public CompletionStage<Void> whenFormerMembersStopped() {
      return formerMembersStopped;
    }

    @Override
    public void hold(int partition) {
      if (retaining) {
        stopped.cancel(false);
      }
      assertThat(nodes)
          .noneMatch(
              node ->
                  (node.isStopping() && !node.retaining) || (node.serving && !node.equals(this)));
      serving = true;
      assertRejectsRetainedKey();
    }

    private void assertRejectsRetainedKey() {
      if (serving && nodes.stream().anyMatch(Node::isStopping)) {
        assertThat(retainers).anyMatch(retainer -> retainer.keys().contains(STUCK_KEY, PARTITION));
      }
    }

    @Override
    public CompletionStage<Boolean> publishRetained(int partition) {
      onChanged();
      NodeEntry published = entry;
      CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
      confirmations.add(
          () -> confirmed.complete(nodes.stream().allMatch(node -> node.hasReceived(published))));
      return confirmed;
    }

    @Override
    public void onRetained(Map<Integer, Set<String>> keys) {}

    /** Stops all entities of a released partition except that of {@link #STUCK_KEY}. */
    void stopHealthyEntities() {
      if (isStopping() && !retaining) {
        retaining = true;
        onRetained.accept(Set.of(STUCK_KEY));
      }
    }

    @Override
    public void expect(int partition) {}

    @Override
    public CompletionStage<Done> release(int partition, Consumer<Set<String>> listener) {
      if (!serving) {
        return CompletableFuture.completedFuture(Done.getInstance());
      }
      serving = false;
      retaining = false;
      onRetained = listener;
      stopped = new CompletableFuture<>();
      return stopped;
    }

    @Override
    public void onChanged() {
      BitSet held = new BitSet();
      held.set(PARTITION, serving);
      Map<String, String> labels = new HashMap<>(handOff.labels());
      labels.put(HeldPartitions.LABEL, new HeldPartitions("id", 64, held, false).toLabelValue());
      entry = entry(id, entry.revision() + 1, labels);
    }

    boolean isStopping() {
      return !stopped.isDone();
    }

    void stopEntities() {
      stopped.complete(Done.getInstance());
    }

    void fireTimers() {
      List<Runnable> due = List.copyOf(confirmations);
      confirmations.clear();
      due.forEach(Runnable::run);
      for (int pending = time.pendingTimers(); pending > 0; pending--) {
        time.runNext();
      }
    }

    NodeEntry announced() {
      return entry;
    }

    void receive(NodeEntry other) {
      receivedEntries.merge(other.id(), other, NodeEntry::newer);
      RegistrySnapshot snapshot = RegistrySnapshot.of(1, id, receivedEntries, Set.of(), Set.of());
      retentions.update(snapshot);
      handOff.update(snapshot);
      assertRejectsRetainedKey();
    }

    boolean hasReceived(NodeEntry other) {
      return other.id().equals(id)
          || receivedEntries.getOrDefault(other.id(), other.withRevision(-1)).revision()
              >= other.revision();
    }
  }

  /** Delivers the current registry entry of every node to all nodes. */
  void deliverAll() {
    List<NodeEntry> entries = nodes.stream().map(Node::announced).toList();
    nodes.forEach(node -> entries.forEach(node::receive));
  }

  static NodeEntry entry(NodeId id, long revision, String moving) {
    return entry(id, revision, Map.of(MovingPartitions.LABEL, moving));
  }

  static NodeEntry entry(NodeId id, long revision, Map<String, String> labels) {
    InstanceEntry instance = new InstanceEntry(0, InstanceState.READY, "", 0, 1, labels);
    return new NodeEntry(
        new NodeDescriptor(id, id.address(), "", "", Map.of(), "127.0.0.1", 0, 0, 0),
        NodeState.READY,
        revision,
        Map.of(SERVICE, new ServiceEntry(SERVICE, "", List.of(instance), false)));
  }
}
