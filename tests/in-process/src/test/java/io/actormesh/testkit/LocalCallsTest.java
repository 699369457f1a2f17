package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs three actors that prefer local calls, and checks where the calls of the first node go. */
@MeshTest(
    nodes = 3,
    config =
        """
    actormesh.services.spread.balance.locality.mode = off
    actormesh.services.default.balance.locality.mode = even
    """)
@Tag("full")
class LocalCallsTest {
  sealed interface Command {}

  record Where(ActorRef<String> replyTo) implements Command {}

  /** Blocks the actor until the test releases it. */
  record Block(ActorRef<String> replyTo) implements Command {}

  /** Replies when the test releases it, and leaves the actor free. */
  record Defer(ActorRef<String> replyTo) implements Command {}

  private static volatile CompletableFuture<Boolean> released = new CompletableFuture<>();
  private static volatile String failing = "";

  private final MeshNode node;

  LocalCallsTest(MeshCluster mesh) {
    node = mesh.node(0);
  }

  @BeforeEach
  void reset() {
    released = new CompletableFuture<>();
    failing = "";
  }

  @EachNode
  static void node(MeshNodeBuilder node) {
    for (String name :
        List.of("idle", "spread", "blocking", "deferring", "failing", "hanging", "withdrawn")) {
      node.host(contract(name), () -> Behaviors.receive(LocalCallsTest::onCommand));
    }
  }

  private static Behavior<Command> onCommand(ActorContext<Command> context, Command command) {
    String self = context.getSystem().address().toString();
    if (command instanceof Where where) {
      MeshReplies.reply(
          where.replyTo(),
          self.equals(failing)
              ? CompletableFuture.failedFuture(new IOException("disk"))
              : CompletableFuture.completedFuture(self));
    } else if (command instanceof Block block) {
      released.join();
      block.replyTo().tell(self);
    } else {
      MeshReplies.reply(((Defer) command).replyTo(), released.thenApply(any -> self));
    }
    return Behaviors.same();
  }

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  private String self() {
    return node.system().address().toString();
  }

  private List<String> sequentialCalls(String service) {
    return Stream.generate(
            () ->
                node.asService()
                    .client(contract(service))
                    .<String>ask(Where::new)
                    .exceptionally(failure -> "failed")
                    .join())
        .limit(200)
        .toList();
  }

  /** Waits until 90% of the calls are local. Up to 10% may probe the other nodes. */
  private void awaitLocalCalls(String service) {
    await()
        .atMost(Duration.ofSeconds(45))
        .untilAsserted(
            () ->
                assertThat(sequentialCalls(service))
                    .filteredOn(self()::equals)
                    .hasSizeGreaterThanOrEqualTo(180));
  }

  @Test
  void callsStayOnTheirNodeUnlessLocalityIsOff() {
    awaitLocalCalls("idle");
    await().untilAsserted(() -> assertThat(Set.copyOf(sequentialCalls("spread"))).hasSize(3));
  }

  @Test
  void explanationNamesTheReason() {
    awaitLocalCalls("idle");
    ServiceClient<Command> client = node.asService().client(contract("idle"));
    Command message = new Where(node.system().ignoreRef());

    await()
        .untilAsserted(
            () ->
                assertThat(
                        client
                            .explain(
                                client.contract().operationOf(message),
                                message,
                                CallOptions.DEFAULT)
                            .route()
                            .toString())
                    .contains("the call stays on this node"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocking", "deferring"})
  void firstFanOutOfAnExpensiveOperationUsesAllNodes(String service) {
    awaitLocalCalls(service);

    var calls =
        Stream.generate(
                () ->
                    node.asService()
                        .client(contract(service))
                        .<String>ask(service.equals("blocking") ? Block::new : Defer::new))
            .limit(30)
            .toList();
    released.complete(true);

    assertThat(calls.stream().map(CompletableFuture::join).distinct()).hasSize(3);
  }

  @Test
  void callsLeaveAFailingLocalInstance() {
    awaitLocalCalls("failing");

    failing = self();

    assertThat(sequentialCalls("failing")).filteredOn("failed"::equals).hasSizeLessThan(20);
  }

  @Test
  void unansweredCallsSuspendThePreferenceBeforeTheirDeadline() {
    awaitLocalCalls("hanging");
    ServiceClient<Command> client = node.asService().client(contract("hanging"));
    // A call may sample another node, but not twice in a row.
    var calls = List.of(client.<String>ask(Defer::new), client.<String>ask(Defer::new));

    await()
        .untilAsserted(
            () ->
                assertThat(sequentialCalls("hanging"))
                    .filteredOn(self()::equals)
                    .hasSizeLessThan(100));
    assertThat(calls).noneMatch(CompletableFuture::isDone);

    released.complete(true);
    awaitLocalCalls("hanging");
  }

  @Test
  void callsLeaveALocalInstanceWithoutWeight() {
    awaitLocalCalls("withdrawn");

    node.weight("withdrawn", 0).toCompletableFuture().join();

    assertThat(sequentialCalls("withdrawn")).doesNotContain(self(), "failed");
  }
}
