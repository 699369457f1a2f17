package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.router.cluster.Explanation;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests subsets of two nodes in a mesh of five nodes, all of which host and call the service. */
@MeshTest(
    nodes = 5,
    config =
        """
        actormesh.services.default.balance { subset-size = 2, slow-start.window = 0 s }
        actormesh.services.default.balance.locality.mode = off
        """)
@Tag("full")
class SubsettingMeshTest {

  private static final ServiceContract<Command> CLERK = ServiceContract.of("clerk", Command.class);
  private static final ServiceContract<Command> FLAKY = ServiceContract.of("flaky", Command.class);
  private static final Set<String> FAILING = ConcurrentHashMap.newKeySet();

  sealed interface Command {}

  record Serve(ActorRef<Served> replyTo) implements Command {}

  record Served(String endpoint) {}

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    String endpoint = "node-" + index + "/0";
    node.host(CLERK, () -> clerk(endpoint, Set.of())).host(FLAKY, () -> clerk(endpoint, FAILING));
  }

  private static Behavior<Command> clerk(String endpoint, Set<String> failing) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Serve.class,
            serve -> {
              if (failing.contains(endpoint)) {
                return Behaviors.unhandled();
              }
              serve.replyTo().tell(new Served(endpoint));
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void callersDivideTheNodesAndConnectOnlyToTheirSubsets(MeshCluster mesh) throws Exception {
    awaitServices(mesh);
    List<String> assigned = new ArrayList<>();
    mesh.nodes().forEach(node -> assigned.addAll(subset(node, CLERK)));
    assertThat(assigned)
        .hasSize(10)
        .allMatch(each -> assigned.indexOf(each) < assigned.lastIndexOf(each));

    // More than one call could make this node a hot caller on a slow machine.
    MeshNode caller = mesh.node(0);
    List<String> subset = subset(caller, CLERK);
    assertThat(call(caller, CLERK)).isIn(subset);
    assertThat(links(caller)).isLessThan(2);
  }

  @Test
  void callsLeaveAFailingSubset(MeshCluster mesh) {
    awaitServices(mesh);
    MeshNode caller = mesh.node(1);
    FAILING.addAll(subset(caller, FLAKY));

    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> !FAILING.contains(call(caller, FLAKY)));

    await().atMost(20, SECONDS).until(() -> explain(caller, FLAKY).because().contains("widened"));
  }

  @Test
  void policyChangeDisablesSubsetting(MeshCluster mesh) {
    awaitServices(mesh);
    MeshNode caller = mesh.node(2);
    assertThatThrownBy(() -> change(caller, "balance.subset-size = -1"))
        .hasMessageContainingAll("subset-size", "-1");
    try {
      change(caller, "balance.subset-size = 0");

      Set<String> called = new HashSet<>();
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(30, SECONDS)
          .until(() -> called.add(call(caller, CLERK)) && called.size() == 5);
      assertThat(explain(caller, CLERK).because()).doesNotContain("subset");
    } finally {
      change(caller, "");
    }
  }

  private static void awaitServices(MeshCluster mesh) {
    mesh.awaitVisible("clerk", 5);
    mesh.awaitVisible("flaky", 5);
  }

  private static String call(MeshNode caller, ServiceContract<Command> service) throws Exception {
    return caller.asService().client(service).<Served>ask(Serve::new).get(10, SECONDS).endpoint();
  }

  private static Explanation explain(MeshNode caller, ServiceContract<Command> service) {
    Serve message = new Serve(caller.system().ignoreRef());
    return caller.asService().client(service).explain(message).route();
  }

  private static List<String> subset(MeshNode caller, ServiceContract<Command> service) {
    return explain(caller, service).candidates().stream()
        .filter(candidate -> candidate.excluded().isEmpty())
        .map(Explanation.Candidate::endpoint)
        .toList();
  }

  private static long links(MeshNode node) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/metrics");
    String metrics =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
            .body();
    return metrics.lines().filter(line -> line.startsWith("mesh_link_connects_total{")).count();
  }

  private static void change(MeshNode node, String policy) {
    Findings findings = new Findings();
    node.policies().overlay(Map.of("clerk", ConfigFactory.parseString(policy)), findings);
    findings.throwIfAny();
  }
}
