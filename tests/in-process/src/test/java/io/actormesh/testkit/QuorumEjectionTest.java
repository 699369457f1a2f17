package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceEndpoint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests outlier ejection by a quorum of callers. Nodes 0 to 2 host the service and nodes 1 to 3
 * call it. The instance on node 0 fails the calls of selected callers.
 */
@MeshTest(
    nodes = 4,
    config =
        """
        actormesh.services.clerk {
          balance.algorithm = round-robin
          ejection { base-time = 1 s, max-time = 1 s }
        }
        """)
@Tag("full")
class QuorumEjectionTest {

  private static final ServiceContract<Command> CLERK = ServiceContract.of("clerk", Command.class);
  private static final Set<Integer> FAILING_CALLERS = ConcurrentHashMap.newKeySet();
  private static final AtomicBoolean FAIL_ALL = new AtomicBoolean();
  private static final String PANIC = "mesh_panic{service=\"clerk\"} ";

  sealed interface Command {}

  record Serve(int customer, ActorRef<Served> replyTo) implements Command {}

  record Served(int place) {}

  private final AtomicBoolean stopped = new AtomicBoolean();
  private final AtomicInteger servedByNodeZero = new AtomicInteger();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index < 3) {
      node.host(CLERK, () -> clerk(index));
    }
  }

  private static Behavior<Command> clerk(int index) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Serve.class,
            serve -> {
              if (FAIL_ALL.get() || (index == 0 && FAILING_CALLERS.contains(serve.customer()))) {
                return Behaviors.unhandled();
              }
              serve.replyTo().tell(new Served(index));
              return Behaviors.same();
            })
        .build();
  }

  private void startCallers(MeshCluster mesh, Integer... callers) {
    mesh.awaitVisible("clerk", 3);
    List.of(callers).forEach(caller -> call(mesh.node(caller), caller));
    awaitSelectableEverywhere(mesh);
    await().atMost(20, SECONDS).until(() -> servedByNodeZero.get() > 100);
  }

  @AfterEach
  void stop() {
    FAILING_CALLERS.clear();
    FAIL_ALL.set(false);
    stopped.set(true);
  }

  @Test
  void oneCallerEjectsLocallyAndTwoCallersEjectOnAllNodes(MeshCluster mesh) {
    startCallers(mesh, 1, 2, 3);
    FAILING_CALLERS.add(1);
    await().atMost(20, SECONDS).until(() -> !seenBy(mesh.node(1)).selectable());
    assertThat(seenBy(mesh.node(1)).exclusion()).isEqualTo("5 consecutive failures");
    // One caller is not a quorum. Wait for 500 more calls, which is far more than an ejection would
    // take, and then check that the other callers still use the endpoint.
    int before = servedByNodeZero.get();
    await().atMost(20, SECONDS).until(() -> servedByNodeZero.get() > before + 500);
    assertThat(seenBy(mesh.node(2)).selectable()).isTrue();
    assertThat(seenBy(mesh.node(3)).selectable()).isTrue();

    FAILING_CALLERS.add(2);
    String quorumReason = "ejected by " + mesh.node(1).name() + ", " + mesh.node(2).name();
    await().atMost(20, SECONDS).until(() -> seenBy(mesh.node(3)).exclusion().equals(quorumReason));
    await().atMost(20, SECONDS).until(() -> seenBy(mesh.node(0)).exclusion().equals(quorumReason));

    FAILING_CALLERS.clear();
    awaitSelectableEverywhere(mesh);
  }

  @Test
  void panicModeUsesAllEndpointsIsReportedAndEndsOnRecovery(MeshCluster mesh) throws Exception {
    startCallers(mesh, 3);
    MeshNode caller = mesh.node(3);
    FAIL_ALL.set(true);
    await().atMost(20, SECONDS).until(() -> adminGet(caller, "/metrics").contains(PANIC + "1.0"));
    assertThat(adminGet(caller, "/mesh/v1/services/clerk?scope=local"))
        .contains("\"panic\" : true");
    assertThat(caller.services().lookup("clerk")).allMatch(ServiceEndpoint::selectable);

    FAIL_ALL.set(false);
    for (int i = 0; i < 30; i++) {
      caller.asService().client(CLERK).<Served>ask(r -> new Serve(3, r)).get(10, SECONDS);
    }
    await().atMost(20, SECONDS).until(() -> adminGet(caller, "/metrics").contains(PANIC + "0.0"));
  }

  private static String adminGet(MeshNode node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }

  @Test
  void nodeLostByTwoCallersIsEjectedOnNodeThatNeverCalledIt(MeshCluster mesh) {
    MeshNode idle = mesh.start();
    startCallers(mesh, 1, 2);
    MeshNode lost = mesh.node(0);
    // Node 3 reports the loss too if it has a link from an earlier test, and may be the first.
    String quorumReason = "ejected by node-[123], node-[123].*";
    CompletableFuture<Void> killed = CompletableFuture.runAsync(() -> mesh.kill(lost));
    // Poll frequently, because the quorum is reported as the exclusion reason only until the
    // cluster marks the node unreachable.
    await()
        .pollInterval(10, MILLISECONDS)
        .atMost(20, SECONDS)
        .until(() -> seenBy(idle).exclusion().matches(quorumReason));
    assertThat(killed).succeedsWithin(20, SECONDS);
  }

  private static void awaitSelectableEverywhere(MeshCluster mesh) {
    await()
        .atMost(20, SECONDS)
        .until(() -> mesh.nodes().stream().allMatch(node -> seenBy(node).selectable()));
  }

  /** Returns the endpoint on node 0 as the given node sees it. */
  private static ServiceEndpoint seenBy(MeshNode node) {
    return node.services().lookup("clerk").stream()
        .filter(endpoint -> endpoint.endpoint().equals("node-0/0"))
        .findFirst()
        .orElseThrow();
  }

  /** Sends calls sequentially until the test ends. */
  private void call(MeshNode caller, int customer) {
    CompletableFuture<Served> served =
        caller
            .asService()
            .client(CLERK)
            .<Served>ask(r -> new Serve(customer, r))
            .toCompletableFuture();
    var unused =
        served.handle(
            (reply, failure) -> {
              if (reply != null && reply.place() == 0) {
                servedByNodeZero.incrementAndGet();
              }
              if (!stopped.get()) {
                call(caller, customer);
              }
              return reply;
            });
  }
}
