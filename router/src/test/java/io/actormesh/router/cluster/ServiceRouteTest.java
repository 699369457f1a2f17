package io.actormesh.router.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.AttemptResult;
import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.router.traffic.TrafficRule.Fallback;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests a route with three nodes of version 1 and one node of version 2. The version 2 node
 * receives all calls of one operation and no other calls.
 */
class ServiceRouteTest {

  private static final long MILLI = 1_000_000;
  private static final String SPECIAL_OPERATION = "BuyInBulk";
  private static final String V2_ENDPOINT = "d/0";

  private final ServiceRoute route =
      new EndpointDirectory(
              snapshot(node("a", "1"), node("b", "1"), node("c", "1"), node("d", "2")),
              new Balancers(new SplittableRandom(1)),
              service -> new OutlierDetector(new SplittableRandom(2), EjectionListener.NONE),
              service -> settings(),
              () -> 0)
          .route("greeter");
  private long nowNanos = 1;

  @Test
  void outlierDetectionDoesNotCompareEndpointsOfDifferentRoutingGroups() {
    for (int i = 0; i < 10_000; i++) {
      boolean special = i % 4 == 0;
      // The version 2 endpoint is overloaded, but the other endpoints are not.
      AttemptResult specialResult = i % 12 == 0 ? AttemptResult.ANSWERED : AttemptResult.OVERLOADED;
      assertThat(
              call(special, special ? specialResult : AttemptResult.ANSWERED)
                  .label()
                  .equals(V2_ENDPOINT))
          .isEqualTo(special);
    }
    assertThat(route.endpoints().endpoints()).allMatch(Endpoint::selectable);
  }

  @Test
  void ejectedEndpointStillReceivesCallsThatOnlyItMayServe() {
    for (int i = 0; i < 100; i++) {
      assertThat(call(true, AttemptResult.FAILED).label()).isEqualTo(V2_ENDPOINT);
    }
    assertThat(route.endpoints().endpoints())
        .filteredOn(endpoint -> !endpoint.selectable())
        .extracting(Endpoint::label, Endpoint::exclusion)
        .containsExactly(tuple(V2_ENDPOINT, "5 consecutive failures"));
    assertThat(call(true, AttemptResult.ANSWERED).label()).isEqualTo(V2_ENDPOINT);
    assertThat(route.endpoints().endpoints()).allMatch(Endpoint::selectable);
  }

  /** Simulates a call that takes 5 ms and advances the clock by 20 ms. */
  private Endpoint call(boolean special, AttemptResult result) {
    RoutedCall call = new OperationCall(nowNanos, special ? SPECIAL_OPERATION : "Buy");
    Endpoint endpoint = route.pick(call).orElseThrow();
    nowNanos += 20 * MILLI;
    route.onAttemptCompleted(endpoint, result, 5 * MILLI, 0, nowNanos);
    return endpoint;
  }

  private static RouteSettings settings() {
    CallAttribute operation = CallAttribute.parse("operation").orElseThrow();
    RouteSettings defaults = RouteSettings.DEFAULTS;
    return new RouteSettings(
        defaults.balance(),
        defaults.ejection(),
        List.of(
            rule(new CallMatch(Map.of(operation, Set.of(SPECIAL_OPERATION))), "version:2"),
            rule(CallMatch.ALL, "version:1")),
        List.of(),
        Groups.NONE,
        List.of());
  }

  private static TrafficRule rule(CallMatch when, String to) {
    return new TrafficRule(when, Map.of(to, 1), Optional.empty(), Fallback.SPLIT);
  }

  private static NodeEntry node(String name, String version) {
    int port = name.charAt(0);
    NodeId id = new NodeId("127.0.0.1:" + port, port);
    InstanceEntry instance = new InstanceEntry(0, InstanceState.READY, 1);
    return new NodeEntry(
            new NodeDescriptor(id, name, "", version, Map.of(), "127.0.0.1", 1, 0, 0),
            NodeState.READY,
            1,
            Map.of())
        .withService(new ServiceEntry("greeter", "", List.of(instance), false));
  }

  private static RegistrySnapshot snapshot(NodeEntry... nodes) {
    Map<NodeId, NodeEntry> entries = new HashMap<>();
    for (NodeEntry node : nodes) {
      entries.put(node.id(), node);
    }
    return RegistrySnapshot.of(0, nodes[0].id(), entries, Set.of(), Set.of());
  }

  private record OperationCall(long nowNanos, String operation) implements RoutedCall {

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
