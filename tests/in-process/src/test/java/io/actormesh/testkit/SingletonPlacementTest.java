package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a singleton service. Nodes 0 to 2 can host it, and node 3 only calls it. */
@MeshTest(
    nodes = 4,
    config =
        """
        actormesh {
          services.till { deadline = 20 s, throttle.moving-calls = 8 }
        }
        """)
@Tag("extended")
class SingletonPlacementTest {

  private static final int CALLER = 3;

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index != CALLER) {
      node.hostWith(
          Till.CONTRACT, Placement.single(), clients -> Till.create(index, clients.fencingToken()));
    }
  }

  @BeforeEach
  void awaitService(MeshCluster mesh) {
    mesh.awaitVisible("till", 1);
  }

  private static ServiceClient<Till.Command> caller(MeshCluster mesh) {
    return mesh.node(CALLER).asService().client(Till.CONTRACT);
  }

  private static CompletionStage<Till.Total> pay(ServiceClient<Till.Command> client) {
    return client.ask(replyTo -> new Till.Pay(1, replyTo));
  }

  private static Till.Total payAndWait(MeshCluster mesh) throws Exception {
    return pay(caller(mesh)).toCompletableFuture().get(25, SECONDS);
  }

  @Tag("full")
  @Test
  void callsFromAllNodesReachSameInstance(MeshCluster mesh) throws Exception {
    int incarnation = payAndWait(mesh).incarnation();
    List<Till.Total> totals = new ArrayList<>();
    for (MeshNode node : mesh.nodes()) {
      totals.add(
          pay(node.asService().client(Till.CONTRACT)).toCompletableFuture().get(25, SECONDS));
    }

    assertThat(totals).extracting(Till.Total::incarnation).containsOnly(incarnation);
    assertThat(totals).extracting(Till.Total::sum).isSorted().doesNotHaveDuplicates();
    assertThat(mesh.node(CALLER).services().lookup("till")).hasSize(1);
  }

  @Test
  void drainMovesSingletonWithoutFailedCallsOrDuplicateInstances(MeshCluster mesh)
      throws Exception {
    Till.Total before = payAndWait(mesh);
    AtomicBoolean stopped = new AtomicBoolean();
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    Queue<Till.Total> totals = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Void>> loops = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      loops.add(load(caller(mesh), totals, failures, stopped));
    }

    mesh.drain(mesh.node(before.place()));

    await()
        .atMost(20, SECONDS)
        .until(() -> totals.stream().anyMatch(each -> each.incarnation() != before.incarnation()));
    stopped.set(true);
    CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new)).get(25, SECONDS);
    assertThat(failures).isEmpty();
    assertThat(totals).extracting(Till.Total::place).contains(before.place()).hasSizeGreaterThan(1);
    assertThat(payAndWait(mesh).token()).isGreaterThan(before.token());
    Till.assertNoOverlap();
  }

  private static CompletableFuture<Void> load(
      ServiceClient<Till.Command> client,
      Queue<Till.Total> totals,
      Queue<Throwable> failures,
      AtomicBoolean stopped) {
    return pay(client)
        .handle(
            (total, failure) -> {
              boolean failed = failure != null ? failures.add(failure) : !totals.add(total);
              return failed || stopped.get()
                  ? CompletableFuture.<Void>completedFuture(null)
                  : load(client, totals, failures, stopped);
            })
        .thenCompose(next -> next)
        .toCompletableFuture();
  }

  @Tag("full")
  @Test
  void limitedNumberOfCallsWaitsForFailover(MeshCluster mesh) throws Exception {
    Till.Total before = payAndWait(mesh);
    mesh.kill(mesh.node(before.place()));
    Till.markCrashed(before.incarnation());
    await().atMost(10, SECONDS).until(() -> !reachable(mesh));

    List<CompletableFuture<Till.Total>> waiting = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      waiting.add(pay(caller(mesh)).toCompletableFuture());
    }
    MeshFailure late = failure(pay(caller(mesh).withDeadline(Duration.ofMillis(100))));
    waiting.add(pay(caller(mesh)).toCompletableFuture());
    MeshFailure tooMany = failure(pay(caller(mesh)));

    assertThat(late.code()).isEqualTo(FailureCode.MOVING);
    assertThat(tooMany.code()).isEqualTo(FailureCode.MOVING_LIMIT);
    assertThat(List.of(late, tooMany)).allMatch(each -> each.started() == Started.NO);
    for (CompletableFuture<Till.Total> each : waiting) {
      assertThat(each.get(25, SECONDS).incarnation()).isNotEqualTo(before.incarnation());
      assertThat(each.get(25, SECONDS).token()).isGreaterThan(before.token());
    }
    Till.assertNoOverlap();
  }

  private static boolean reachable(MeshCluster mesh) {
    return mesh.node(CALLER).services().lookup("till").stream()
        .anyMatch(endpoint -> endpoint.selectable());
  }

  private static MeshFailure failure(CompletionStage<?> call) throws Exception {
    try {
      Object reply = call.toCompletableFuture().get(25, SECONDS);
      throw new AssertionError("Expected a failure, but got " + reply);
    } catch (ExecutionException failed) {
      return (MeshFailure) requireNonNull(failed.getCause());
    }
  }

  @Tag("full")
  @Test
  void otherServicesHaveNoFencingToken(MeshCluster mesh) {
    assertThatThrownBy(mesh.node(CALLER)::fencingToken)
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("Placement.single()");
  }

  @Tag("full")
  @Test
  void conflictingPlacementDuplicateHostingAndWithdrawalAreRejected(MeshCluster mesh) {
    MeshNode ordinary = mesh.node(CALLER);
    assertThatThrownBy(
            () ->
                ordinary
                    .host(Till.CONTRACT, () -> Till.create(CALLER, 0))
                    .toCompletableFuture()
                    .get(25, SECONDS))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("has a different placement");
    assertThatThrownBy(() -> mesh.node(0).host(Till.CONTRACT, () -> Till.create(0, 0)))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("is already hosted");
    assertThatThrownBy(() -> mesh.node(0).withdraw("till").toCompletableFuture().get(25, SECONDS))
        .hasStackTraceContaining("drain the node to move a singleton");
  }
}
