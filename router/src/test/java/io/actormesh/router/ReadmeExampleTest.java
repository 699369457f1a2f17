package io.actormesh.router;

import static io.actormesh.router.AttemptResult.ANSWERED;
import static io.actormesh.router.AttemptResult.FAILED;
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
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs the example in {@code router/README.md}. */
class ReadmeExampleTest {

  private static final long MILLI = 1_000_000;

  @Test
  void routeAvoidsAFailingEndpoint() {
    ServiceRoute route = directoryWithGreeterOn("a", "b", "c").route("greeter");

    int failed = 0;
    for (long now = 0; now < 1_000 * MILLI; now += MILLI) {
      Endpoint endpoint = route.pick(RoutedCall.at(now)).orElseThrow();
      boolean fails = endpoint.label().equals("c/0");
      route.onAttemptCompleted(endpoint, fails ? FAILED : ANSWERED, MILLI, 0, now + MILLI);
      failed += fails ? 1 : 0;
    }

    // Round robin would have sent 333 of the 1,000 calls to the failing node.
    assertThat(failed).isBetween(1, 20);
  }

  private static EndpointDirectory directoryWithGreeterOn(String... nodes) {
    ServiceEntry greeter =
        new ServiceEntry(
            "greeter", "", List.of(new InstanceEntry(0, InstanceState.READY, 1)), false);
    Map<NodeId, NodeEntry> entries = new HashMap<>();
    for (String name : nodes) {
      entries.put(id(name), entry(name).withService(greeter));
    }
    entries.put(id("caller"), entry("caller"));
    return new EndpointDirectory(
        RegistrySnapshot.of(0, id("caller"), entries, Set.of(), Set.of()),
        new Balancers(new SplittableRandom(1)),
        service -> new OutlierDetector(new SplittableRandom(2), EjectionListener.NONE),
        service -> RouteSettings.DEFAULTS,
        () -> 0);
  }

  private static NodeEntry entry(String name) {
    NodeDescriptor node = new NodeDescriptor(id(name), name, "", "", Map.of(), name, 1, 0, 0);
    return new NodeEntry(node, NodeState.READY, 1, Map.of());
  }

  private static NodeId id(String name) {
    return new NodeId(name + ":7355", 1);
  }
}
