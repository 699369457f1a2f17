package io.actormesh.entrances;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.client.HttpLane;
import io.actormesh.client.HttpWorkflowClient;
import io.actormesh.client.HttpWorkflowClient.FailedInstance;
import io.actormesh.client.HttpWorkflowClient.FailedPage;
import io.actormesh.client.HttpWorkflowClient.SignalOutcome;
import io.actormesh.client.HttpWorkflowStatus;
import io.actormesh.client.HttpWorkflowStatus.Phase;
import io.actormesh.client.MeshClient;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls workflows with a {@link MeshClient} through a real ingress. */
@MeshTest(nodes = 1)
@Tag("full")
class WorkflowOverHttpTest {
  sealed interface Payment {}

  record Card(String number) implements Payment {}

  record Order(Pattern item, Optional<Payment> payment) {}

  enum Vote {
    YES
  }

  record Hook(String url) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Set<String> REPAIRED = ConcurrentHashMap.newKeySet();
  private static final TypeConversion PATTERNS =
      TypeConversion.of(Pattern.class, String.class, Pattern::pattern, Pattern::compile);

  @EachNode
  static void node(MeshNodeBuilder node) {
    Workflow<Order> orders =
        Workflow.builder("orders", Order.class)
            .converting(PATTERNS)
            .await(
                "payment",
                Payment.class,
                Duration.ofDays(1),
                (order, payment) -> new Order(order.item(), Optional.of(payment)))
            .build();
    Workflow<Hook> hooks =
        Workflow.builder("hooks", Hook.class)
            .lanes(LaneLimits.concurrency(8))
            .step(
                "post",
                (hook, run) ->
                    REPAIRED.contains(hook.url())
                        ? completedFuture(Done.done())
                        : failedFuture(new IOException("down")))
            .retries(Duration.ofMinutes(1))
            .build();
    Workflow<Hook> votes =
        Workflow.builder("votes", Hook.class)
            .await(
                "vote", Vote.class, Duration.ofDays(1), (hook, vote) -> new Hook(hook.url() + vote))
            .build();
    node.host(votes)
        .expose(votes)
        .host(orders)
        .expose(orders)
        .host(hooks)
        .expose(hooks)
        .exposeLanes(hooks);
  }

  @Test
  void instanceIsStartedSignaledAndCanceled(MeshCluster cluster) {
    var orders =
        MeshClient.builder(cluster.uri("/")).build().workflow("orders", Order.class, PATTERNS);
    String id = "a/b ü?+%";
    Order order = new Order(Pattern.compile("tea"), Optional.empty());
    assertThat(orders.status(id).join()).isEmpty();
    assertThat(orders.cancel(id, "early").join()).isEmpty();
    assertThat(pay(orders, id, "1")).isEqualTo(SignalOutcome.NOT_STARTED);
    assertThatThrownBy(() -> orders.result(id, TIMEOUT).join())
        .hasCauseInstanceOf(NoSuchElementException.class);

    assertThat(orders.start(id, order).join().id()).isEqualTo(id);
    assertThatThrownBy(
            () -> orders.start(id, new Order(Pattern.compile("x"), Optional.empty())).join())
        .hasCauseInstanceOf(Rejected.class);
    assertThat(pay(orders, id, "1")).isEqualTo(SignalOutcome.ACCEPTED);
    assertThat(orders.result(id, TIMEOUT).join().state().payment()).contains(new Card("1"));
    assertThat(pay(orders, id, "2")).isEqualTo(SignalOutcome.CONFLICT);

    orders.start("second", order).join();
    assertThat(orders.cancel("second", "no stock").join().orElseThrow().reason().orElseThrow())
        .contains("no stock");
    assertThat(orders.result("second", TIMEOUT).join().phase()).isEqualTo(Phase.COMPENSATED);
    assertThat(pay(orders, "second", "1")).isEqualTo(SignalOutcome.TOO_LATE);
    assertThatThrownBy(() -> orders.signal(id, "paymnet", String.class, "1").join())
        .hasMessageContaining("only if the workflow declares them");
    assertThatThrownBy(() -> orders.retry(id).join())
        .hasMessageContaining("only if the workflow declares them");
  }

  private static SignalOutcome pay(HttpWorkflowClient<Order> orders, String id, String number) {
    return orders.signal(id, "payment", Payment.class, new Card(number)).join();
  }

  @Test
  void failedInstanceIsRetried(MeshCluster cluster) {
    MeshClient mesh = MeshClient.builder(cluster.uri("/")).build();

    HttpWorkflowClient<Hook> hooks = mesh.workflow("hooks", Hook.class);
    hooks.start("m-1", new Hook("/orders"), "ep-7").join();

    cluster.advance(Duration.ofMinutes(2));

    HttpWorkflowStatus<Hook> status = hooks.result("m-1", Duration.ofMinutes(1)).join();

    assertThat(status.phase()).isEqualTo(Phase.FAILED);
    assertThat(status.lane()).contains("ep-7");
    assertThat(status.attempts().orElseThrow().failed()).isEqualTo(2);
    REPAIRED.add("/orders");
    assertThat(hooks.retry("m-1").join()).isPresent();
    assertThat(hooks.result("m-1", TIMEOUT).join().phase()).isEqualTo(Phase.COMPLETED);
  }

  @Test
  void failedInstancesAreListedInPagesAndRetriedTogether(MeshCluster cluster) {
    var hooks = MeshClient.builder(cluster.uri("/")).build().workflow("hooks", Hook.class);
    String lane = "a/b & ü";
    List<String> ids = List.of("f-1", "f-2", "f-3");
    ids.forEach(id -> hooks.start(id, new Hook("/bulk"), lane).join());
    cluster.advance(Duration.ofMinutes(2));

    FailedPage first = hooks.failed(lane, 2).join();
    FailedPage last = hooks.failed(lane, 2, first.next().orElseThrow()).join();
    assertThat(List.of(first, last))
        .flatMap(FailedPage::instances)
        .map(FailedInstance::id)
        .containsExactlyInAnyOrderElementsOf(ids);
    assertThat(last.next()).isEmpty();
    assertThat(hooks.lane(lane).status().join().failed()).isEqualTo(3);

    REPAIRED.add("/bulk");
    assertThat(hooks.retryFailed(lane).join()).isEqualTo(3);
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                ids.stream()
                    .allMatch(id -> hooks.result(id, TIMEOUT).join().phase() == Phase.COMPLETED));
  }

  @Test
  void laneIsLimitedAndPaused(MeshCluster cluster) {
    HttpLane lane =
        MeshClient.builder(cluster.uri("/")).build().workflow("hooks", Hook.class).lane("slow");
    HttpLane.Limits limits = HttpLane.Limits.concurrency(2).withRate(5, Duration.ofMinutes(1));

    assertThat(lane.limit(limits).join().limits()).isEqualTo(limits);
    assertThat(lane.pause().join())
        .isEqualTo(new HttpLane.Status("slow", limits, true, true, 0, 0, 0, 0, Optional.empty()));
    assertThat(lane.resume().join().paused()).isFalse();
    assertThat(lane.resetLimit().join().limits()).isEqualTo(HttpLane.Limits.concurrency(8));
    assertThatThrownBy(() -> lane.limit(HttpLane.Limits.concurrency(0)).join())
        .hasCauseInstanceOf(InvalidRequest.class);
  }

  @Test
  void signalCanBeAnEnum(MeshCluster cluster) {
    var votes = MeshClient.builder(cluster.uri("/")).build().workflow("votes", Hook.class);
    votes.start("v", new Hook("/")).join();
    votes.signal("v", "vote", Vote.class, Vote.YES).join();

    assertThat(votes.result("v", TIMEOUT).join().state()).isEqualTo(new Hook("/YES"));
  }

  @Test
  void clientKnowsEveryPhase() {
    assertThat(List.of(Phase.values()))
        .hasToString(List.of(WorkflowStatus.Phase.values()).toString());
  }
}
