package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Workshop.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an exception fails only its own call, with each placement. */
@MeshTest(nodes = 1)
class ActorFailureTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Workshop WORKSHOP = new Workshop();

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(contract("stateless"), WORKSHOP::create)
        .host(contract("singleton"), Placement.single(), WORKSHOP::create)
        .host(contract("keyed"), Placement.keyed("key"), key -> WORKSHOP.create());
  }

  private static void fail(ServiceClient<Command> client, boolean overflow) {
    assertThat(client.<Integer>ask(r -> new Workshop.Fail("a b", overflow, r)))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("on purpose");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stateless", "singleton", "keyed"})
  void serviceKeepsServingWithFreshState(String service, MeshCluster mesh) {
    ServiceClient<Command> client = mesh.node(0).asService().client(contract(service));

    for (int i = 0; i < 100; i++) {
      fail(client, i % 10 == 0);
      CompletableFuture<Integer> first = client.ask(r -> new Workshop.Count("a b", r));
      CompletableFuture<Integer> second = client.ask(r -> new Workshop.Count("a b", r));

      assertThat(first).succeedsWithin(TIMEOUT).isEqualTo(1);
      assertThat(second).succeedsWithin(TIMEOUT).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stateless", "singleton", "keyed"})
  void startedCallsAreAnsweredAfterSeveralFailures(String service, MeshCluster mesh) {
    ServiceClient<Command> client = mesh.node(0).asService().client(contract(service));
    CompletableFuture<Integer> direct = client.ask(r -> new Workshop.Direct("a b", 1, r));
    CompletableFuture<Integer> faulty = client.ask(r -> new Workshop.Piped("a b", 0, r));
    CompletableFuture<Integer> piped = client.ask(r -> new Workshop.Piped("a b", 2, r));
    await().until(() -> WORKSHOP.waiting.size() == 3);

    fail(client, false);
    WORKSHOP.release();
    await().until(() -> WORKSHOP.waiting.size() == 2);
    fail(client, false);
    WORKSHOP.release();

    assertThat(direct).succeedsWithin(TIMEOUT).isEqualTo(1);
    assertThat(piped).succeedsWithin(TIMEOUT).isEqualTo(50);
    assertThat(faulty).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("/ by zero");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stateless", "keyed"})
  void resultForLostStateDoesNotAnswerAnotherCall(String service, MeshCluster mesh) {
    ServiceClient<Command> client = mesh.node(0).asService().client(contract(service));
    fail(client, false);
    CompletableFuture<Integer> lost =
        client.withDeadline(Duration.ofSeconds(2)).ask(r -> new Workshop.Indexed("a b", 1, r));
    fail(client, false);
    CompletableFuture<Integer> later = client.ask(r -> new Workshop.Indexed("a b", 2, r));
    await().until(() -> WORKSHOP.waiting.size() == 2);

    WORKSHOP.waiting.remove().complete(true);
    assertThat(lost)
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(DeadlineExceeded.class);
    WORKSHOP.release();

    assertThat(later).succeedsWithin(TIMEOUT).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stateless", "keyed"})
  void responseToAMessageAdapterReachesTheSuccessor(String service, MeshCluster mesh) {
    ServiceClient<Command> client = mesh.node(0).asService().client(contract(service));
    CompletableFuture<Integer> adapted = client.ask(r -> new Workshop.Adapted("a b", 4, r));
    await().until(() -> WORKSHOP.waiting.size() == 1);
    fail(client, false);
    assertThat(client.<Integer>ask(r -> new Workshop.Count("a b", r))).succeedsWithin(TIMEOUT);

    WORKSHOP.release();

    assertThat(adapted).succeedsWithin(TIMEOUT).isEqualTo(25);
  }
}
