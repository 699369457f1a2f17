package io.actormesh.runtime.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.cluster.RouteSettings;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkTransport;
import io.actormesh.runtime.link.LocalLink;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests the conditions under which a node preconnects to a peer that hosts a keyed service. */
class LinkDirectoryTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId OTHER = new NodeId("127.0.0.1:2", 1);
  private static final Map<String, String> NO_PARTITIONS_YET =
      Map.of(HeldPartitions.LABEL, "id;64;");

  private final VirtualTime ticker = new VirtualTime();
  private final Random random = new Random(1);
  private final List<String> connectedPeers = new ArrayList<>();
  private final EndpointDirectory endpoints =
      new EndpointDirectory(
          RegistrySnapshot.of(0, SELF, Map.of(), Set.of(), Set.of()),
          new Balancers(random),
          service -> new OutlierDetector(random, EjectionListener.NONE),
          service -> RouteSettings.DEFAULTS,
          ticker::nowNanos);
  private final LinkDirectory links =
      new LinkDirectory(link(), link(), new RecordingTransport(), endpoints, ticker);

  @Test
  void linkToKeyedServiceHostIsOpenedOnceWhenNodeIsReady() {
    callAFormerNode();

    publish(2, NodeState.STARTING, NO_PARTITIONS_YET);
    assertThat(connectedPeers).isEmpty();
    publish(3, NodeState.READY, NO_PARTITIONS_YET);
    publish(4, NodeState.READY, NO_PARTITIONS_YET);
    assertThat(connectedPeers).containsExactly(OTHER.address());
  }

  @Test
  void noLinkIsOpenedInAdvanceForUnkeyedService() {
    callAFormerNode();
    publish(2, NodeState.READY, Map.of());

    assertThat(connectedPeers).isEmpty();
  }

  @Test
  void nodeThatHasMadeNoCallOpensNoLink() {
    var unused = endpoints.route("cart");
    publish(1, NodeState.READY, NO_PARTITIONS_YET);

    assertThat(connectedPeers).isEmpty();
  }

  private void callAFormerNode() {
    publish(new NodeId("127.0.0.1:4", 1), 1, NodeState.READY, Map.of());
    var unused = links.linkTo(endpoints.route("cart").endpoints().endpoints().get(0));
    connectedPeers.clear();
  }

  private void publish(long version, NodeState state, Map<String, String> labels) {
    publish(OTHER, version, state, labels);
  }

  private void publish(NodeId node, long version, NodeState state, Map<String, String> labels) {
    InstanceEntry instance = new InstanceEntry(0, InstanceState.READY, "", 0, 1, labels);
    NodeEntry entry =
        new NodeEntry(
            new NodeDescriptor(node, "other", "", "", Map.of(), "127.0.0.1", 3, 0, 0),
            state,
            version,
            Map.of("cart", new ServiceEntry("cart", "", List.of(instance), false)));
    RegistrySnapshot snapshot =
        RegistrySnapshot.of(version, SELF, Map.of(node, entry), Set.of(), Set.of());
    endpoints.accept(snapshot);
    links.onRegistryChanged(snapshot);
  }

  private LocalLink link() {
    return new LocalLink(call -> {}, ticker);
  }

  private final class RecordingTransport implements LinkTransport {

    @Override
    public int boundPort() {
      return 0;
    }

    @Override
    public Link to(LinkPeer peer) {
      connectedPeers.add(peer.nodeAddress());
      return link();
    }

    @Override
    public void forget(LinkPeer peer) {}

    @Override
    public CompletionStage<Void> drain() {
      return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Void> close(Duration timeout) {
      return drain();
    }
  }
}
