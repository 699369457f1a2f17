package io.actormesh.router.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.Endpoint;
import io.actormesh.router.NodeHealth;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.TestEndpoints;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the kinds of services that are not subsetted, in a cluster of 40 identical nodes. */
class SubsetExemptionsTest {

  private static final int NODES = 40;

  @Test
  void statelessServiceIsSubsetted() {
    assertThat(calledEndpoints(directory(0).route("greeter"), false)).hasSize(12);
  }

  @Test
  void keyedServiceReachesTheOwnerOfEveryPartition() {
    ServiceRoute route = directory(0).route("cart");

    assertThat(calledEndpoints(route, true)).hasSize(NODES);
    assertHasNoSubset(route, new Call("k"));
  }

  @Test
  void everyCallerReachesTheSingleton() {
    for (int caller = 0; caller < NODES; caller++) {
      ServiceRoute route = directory(caller).route("leader");

      assertThat(route.isSingleton()).isTrue();
      assertThat(calledEndpoints(route, false)).containsExactly("n0/0");
      assertHasNoSubset(route, new Call(null));
    }
  }

  @Test
  void externalServiceUsesAllEndpoints() {
    ExternalRoute external = directory(0).addExternal("billing", () -> RouteSettings.DEFAULTS);
    external.update(
        IntStream.range(0, NODES)
            .mapToObj(number -> TestEndpoints.endpoint(number, "", 1))
            .map(each -> new Endpoint(each.id(), each.info(), new NodeHealth(), new Object()))
            .toList());

    assertThat(calledEndpoints(external.route(), false)).hasSize(NODES);
    assertHasNoSubset(external.route(), new Call(null));
  }

  private static void assertHasNoSubset(ServiceRoute route, Call call) {
    assertThat(route.explain(call).because()).doesNotContain("subset");
  }

  private static Set<String> calledEndpoints(ServiceRoute route, boolean keyed) {
    return IntStream.range(0, 1_000)
        .mapToObj(i -> route.pick(new Call(keyed ? "k" + i : null)).orElseThrow().label())
        .collect(Collectors.toSet());
  }

  private static EndpointDirectory directory(int self) {
    Map<NodeId, NodeEntry> entries =
        IntStream.range(0, NODES)
            .mapToObj(SubsetExemptionsTest::node)
            .collect(Collectors.toMap(NodeEntry::id, entry -> entry));
    return new EndpointDirectory(
        RegistrySnapshot.of(1, node(self).id(), entries, Set.of(), Set.of()),
        new Balancers(new SplittableRandom(self)),
        service -> new OutlierDetector(new SplittableRandom(2), EjectionListener.NONE),
        service -> RouteSettings.DEFAULTS,
        () -> 1);
  }

  /** Returns a node that owns one partition of {@code cart}. Node 0 runs {@code leader}. */
  private static NodeEntry node(int number) {
    NodeId id = new NodeId("127.0.0.1:" + (1000 + number), 1);
    BitSet held = new BitSet();
    held.set(number);
    String partitions =
        new HeldPartitions(HeldPartitions.NO_FIELD, NODES, held, false).toLabelValue();
    InstanceEntry owner =
        new InstanceEntry(
            0, InstanceState.READY, "", 0, 1, Map.of(HeldPartitions.LABEL, partitions));
    List<InstanceEntry> one = List.of(new InstanceEntry(0, InstanceState.READY, 1));
    NodeDescriptor descriptor =
        new NodeDescriptor(id, "n" + number, "", "", Map.of(), "127.0.0.1", 1, 0, 0);
    return new NodeEntry(descriptor, NodeState.READY, 1, Map.of())
        .withService(new ServiceEntry("greeter", "", one, false))
        .withService(new ServiceEntry("cart", "", List.of(owner), false))
        .withService(new ServiceEntry("leader", "", number == 0 ? one : List.of(), true));
  }

  private record Call(@Nullable String entityKey) implements RoutedCall {

    @Override
    public long nowNanos() {
      return 1;
    }

    @Override
    public boolean tried(Endpoint endpoint) {
      return false;
    }

    @Override
    public long key() {
      return 0;
    }
  }
}
