package io.actormesh.router.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.LocalitySettings;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.router.traffic.TrafficRule.Fallback;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests subsetting from the registry to the pick. Every node hosts and calls the services {@code
 * greeter} and {@code clerk}.
 */
class SubsetRouteTest {

  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;
  private static final String OUTSIDE = "outside this node's subset";

  private final Call call = new Call();
  private RouteSettings settings = RouteSettings.DEFAULTS;

  @Test
  void smallClusterUsesAllNodes() {
    ServiceRoute route = directory(24, 0).route("greeter");

    assertThat(calledNodes(route)).hasSize(24);
    assertThat(route.explain(call).because()).doesNotContain("subset");
  }

  @Test
  void servicesShareTheSameNodesIncludingTheCaller() {
    EndpointDirectory directory = directory(40, 7);

    assertThat(calledNodes(directory.route("greeter")))
        .hasSize(12)
        .contains("n7/0")
        .isEqualTo(calledNodes(directory.route("clerk")));
  }

  @Test
  void joiningNodeReplacesOneConnectionOfElevenCallers() {
    int opened = 0;
    for (int caller = 0; caller < 40; caller++) {
      EndpointDirectory directory = directory(40, caller);
      Set<String> before = calledNodes(directory.route("greeter"));
      directory.accept(snapshot(41, caller));
      Set<String> added = calledNodes(directory.route("greeter"));
      added.removeAll(before);

      assertThat(added).isSubsetOf("n40/0");
      opened += added.size();
    }
    assertThat(opened).isEqualTo(11);
  }

  @Test
  void callersThatPreferTheSameLabelDivideItsNodes() {
    BalanceSettings defaults = BalanceSettings.DEFAULTS;
    use(
        new BalanceSettings(
            defaults.algorithm(),
            2,
            Optional.empty(),
            150,
            defaults.slowStart(),
            new LocalitySettings(LocalitySettings.Mode.NEAREST, List.of("same:rack"), 6),
            BalanceSettings.DEFAULT_SUBSET_SIZE));
    Map<String, Integer> callers = new HashMap<>();
    for (int caller = 0; caller < 60; caller += 2) {
      directory(60, caller).route("greeter").explain(call).candidates().stream()
          .filter(each -> each.excluded().isEmpty() && each.endpoint().matches(".*[02468]/0"))
          .forEach(each -> callers.merge(each.endpoint(), 1, Integer::sum));
    }

    assertThat(callers.values()).hasSize(30).containsOnly(12);
  }

  @ParameterizedTest
  @ValueSource(strings = {"maglev", "ring-hash", "round-robin", "weighted-round-robin", "random"})
  void algorithmsWithFixedDistributionUseAllNodes(String algorithm) {
    use(BalanceSettings.DEFAULTS.withAlgorithm(algorithm));

    assertThat(calledNodes(directory(40, 0).route("greeter"))).hasSize(40);
  }

  @Test
  void policyResizesAndDisablesTheSubset() {
    EndpointDirectory directory = directory(40, 0);
    ServiceRoute route = directory.route("greeter");

    use(BalanceSettings.DEFAULTS.withSubsetSize(4));
    directory.reconfigure("greeter");
    assertThat(calledNodes(route)).hasSize(4);

    use(BalanceSettings.DEFAULTS.withSubsetSize(0));
    directory.reconfigure("greeter");
    assertThat(calledNodes(route)).hasSize(40);
  }

  @Test
  void trafficSplitHoldsAndEachGroupHasItsOwnSubset() {
    TrafficRule split =
        new TrafficRule(
            CallMatch.ALL,
            Map.of("version:1", 80, "version:2", 20),
            Optional.empty(),
            Fallback.SPLIT);
    settings =
        new RouteSettings(
            BalanceSettings.DEFAULTS,
            EjectionSettings.DEFAULTS,
            List.of(split),
            List.of(),
            Groups.NONE,
            List.of());
    for (int caller = 0; caller < 40; caller += 5) {
      List<Endpoint> picks = picks(directory(40, caller).route("greeter"), 2_000, MILLI, 5 * MILLI);

      assertThat(picks)
          .filteredOn(each -> each.info().version().equals("2"))
          .hasSizeBetween(330, 470);
      assertThat(Set.copyOf(picks)).hasSizeBetween(13, 15);
    }
  }

  @Test
  void retriesReachEveryEndpointAndPreferTheSubset() {
    ServiceRoute route = directory(40, 0).route("greeter");
    Set<String> subset = calledNodes(route);

    for (int attempt = 0; attempt < 40; attempt++) {
      Endpoint endpoint = route.pick(call).orElseThrow();
      assertThat(subset.contains(endpoint.label())).isEqualTo(attempt < 12);
      assertThat(call.tried.add(endpoint)).isTrue();
    }
    assertThat(route.pick(call)).isEmpty();
  }

  @Test
  void sessionStaysOnItsEndpointOutsideTheSubset() {
    ServiceRoute route = directory(40, 0).route("greeter");
    Set<String> subset = calledNodes(route);
    Endpoint outside =
        route.endpoints().endpoints().stream()
            .filter(each -> !subset.contains(each.label()))
            .findFirst()
            .orElseThrow();
    call.bound = outside.id().hash();

    assertThat(calledNodes(route)).containsExactly(outside.label());
    assertThat(route.explain(call).candidates())
        .filteredOn(each -> each.endpoint().equals(outside.label()))
        .allMatch(each -> each.excluded().isEmpty());
  }

  @Test
  void explainShowsTheSubsetAndWhyItIsWidened() {
    EndpointDirectory directory = directory(60, 0);
    ServiceRoute route = directory.route("greeter");
    Set<String> subset = calledNodes(route);
    Explanation narrow = route.explain(call);
    assertThat(narrow.because()).endsWith("(subset: 12 of 60 endpoints)");
    assertThat(narrow.candidates())
        .allMatch(each -> each.excluded().equals(subset.contains(each.endpoint()) ? "" : OUTSIDE));

    route.endpoints().endpoints().stream()
        .filter(each -> subset.contains(each.label()))
        .forEach(each -> each.health().mark(Contact.LOST));

    assertThat(calledNodes(route)).hasSize(12).doesNotContainAnyElementsOf(subset);
    assertThat(route.explain(call).because()).contains("24 of 60", "endpoints are failing");

    directory.accept(snapshot(20, 0));
    calledNodes(route);
    assertThat(route.explain(call).because()).doesNotContain("subset");
  }

  @Test
  void burstOverflowsTheSubsetImmediately() {
    ServiceRoute route = directory(60, 0).route("greeter");

    for (int i = 0; i < 600; i++) {
      route.pick(call).orElseThrow().load().begin();
    }

    assertThat(route.endpoints().endpoints()).allMatch(each -> each.inFlight() < 15);
  }

  @Test
  void onlyFrequentFastCallsInLargeClusterAreBatched() {
    ServiceRoute route = directory(40, 0).route("greeter");
    picks(route, 10_000, 5 * MICRO, 300 * MICRO);
    List<Endpoint> batched = picks(route, 200_000, 5 * MICRO, 300 * MICRO);
    assertThat(meanBatchSize(batched)).isBetween(30.0, 40.0);
    assertThat(
            batched.stream()
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()))
                .values())
        .hasSize(12)
        .allSatisfy(count -> assertThat(count).isBetween(14_000L, 19_500L));

    Endpoint first = route.pick(call).orElseThrow();
    call.tried.add(first);
    assertThat(route.pick(call).orElseThrow()).isNotSameAs(first);
    call.tried.clear();

    assertThat(meanBatchSize(40, 200 * MICRO, 300 * MICRO)).isLessThan(1.2);
    assertThat(meanBatchSize(40, 5 * MICRO, 5 * MILLI)).isLessThan(1.2);
    assertThat(meanBatchSize(24, 5 * MICRO, 300 * MICRO)).isLessThan(1.2);
  }

  @Test
  void busyInstancesReceiveShorterBatches() {
    ServiceRoute route = directory(40, 0).route("greeter");
    // An instance that is 50% busy with 1/12 of 200,000 calls per second needs 30 us per call.
    route.endpoints().endpoints().forEach(each -> each.load().busy(0, 500, call.nowNanos));
    picks(route, 10_000, 5 * MICRO, 800 * MICRO);

    assertThat(meanBatchSize(picks(route, 20_000, 5 * MICRO, 800 * MICRO))).isBetween(14.0, 20.0);
  }

  @Test
  void pickDoesNotAllocate() {
    ServiceRoute route = directory(60, 0).route("greeter");
    picks(route, 20_000, 5 * MICRO, 300 * MICRO);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 100_000; i++) {
      // Every second pick samples the subset's load.
      call.nowNanos += i < 50_000 ? 5 * MICRO : 10 * MILLI;
      var unused = route.pick(call);
    }

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20_000);
  }

  private double meanBatchSize(int nodes, long intervalNanos, long latencyNanos) {
    return meanBatchSize(
        picks(directory(nodes, 0).route("greeter"), 20_000, intervalNanos, latencyNanos));
  }

  private static double meanBatchSize(List<Endpoint> picks) {
    return picks.size()
        / (double)
            IntStream.range(1, picks.size())
                .filter(i -> !picks.get(i).equals(picks.get(i - 1)))
                .count();
  }

  private Set<String> calledNodes(ServiceRoute route) {
    return picks(route, 1_000, 50 * MILLI, 5 * MILLI).stream()
        .map(Endpoint::label)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private List<Endpoint> picks(
      ServiceRoute route, int count, long intervalNanos, long latencyNanos) {
    List<Endpoint> picks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      call.nowNanos += intervalNanos;
      Endpoint endpoint = route.pick(call).orElseThrow();
      route.onAttemptCompleted(endpoint, AttemptResult.ANSWERED, latencyNanos, 0, call.nowNanos);
      picks.add(endpoint);
    }
    return picks;
  }

  private void use(BalanceSettings balance) {
    settings =
        new RouteSettings(
            balance, EjectionSettings.DEFAULTS, List.of(), List.of(), Groups.NONE, List.of());
  }

  private EndpointDirectory directory(int nodes, int self) {
    return new EndpointDirectory(
        snapshot(nodes, self),
        new Balancers(new SplittableRandom(self)),
        service -> new OutlierDetector(new SplittableRandom(2), EjectionListener.NONE),
        service -> settings,
        () -> call.nowNanos);
  }

  private static RegistrySnapshot snapshot(int nodes, int self) {
    Map<NodeId, NodeEntry> entries =
        IntStream.range(0, nodes)
            .mapToObj(SubsetRouteTest::node)
            .collect(Collectors.toMap(NodeEntry::id, entry -> entry));
    return RegistrySnapshot.of(1, node(self).id(), entries, Set.of(), Set.of());
  }

  /** Returns a node in one of two racks. Only node 1 has version 2. */
  private static NodeEntry node(int number) {
    NodeId id = new NodeId("127.0.0.1:" + (1000 + number), 1);
    List<InstanceEntry> instances = List.of(new InstanceEntry(0, InstanceState.READY, 1));
    NodeDescriptor descriptor =
        new NodeDescriptor(
            id,
            "n" + number,
            "",
            number == 1 ? "2" : "1",
            Map.of("rack", "r" + number % 2),
            "127.0.0.1",
            1,
            0,
            0);
    return new NodeEntry(descriptor, NodeState.READY, 1, Map.of())
        .withService(new ServiceEntry("greeter", "", instances, false))
        .withService(new ServiceEntry("clerk", "", instances, false));
  }

  private static final class Call implements RoutedCall {
    final Set<Endpoint> tried = new HashSet<>();
    long nowNanos = MILLI;
    long bound;

    @Override
    public long nowNanos() {
      return nowNanos;
    }

    @Override
    public boolean tried(Endpoint endpoint) {
      return tried.contains(endpoint);
    }

    @Override
    public long key() {
      return 0;
    }

    @Override
    public long bound() {
      return bound;
    }
  }
}
