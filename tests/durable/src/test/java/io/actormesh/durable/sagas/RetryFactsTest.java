package io.actormesh.durable.sagas;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Item;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the retry state across nodes: through a relay, and on a node that has started later. */
@Tag("full")
class RetryFactsTest {
  record Charge(String order, ActorRef<StatusReply<String>> replyTo) {}

  record Placed(String order) {}

  private static final ServiceContract<Charge> BANK = ServiceContract.of("bank", Charge.class);
  private static final Topic<Placed> PLACED = Topic.of("placed", Placed.class);
  private static final String SUBSCRIPTION = "bank-from-placed";

  private final AtomicBoolean funded = new AtomicBoolean();
  private final Map<String, StepOutcome> outcomes = new ConcurrentHashMap<>();

  private Behavior<Charge> charge(Charge charge) {
    charge
        .replyTo()
        .tell(funded.get() ? StatusReply.success("paid") : StatusReply.error("no funds"));
    return Behaviors.same();
  }

  private void subscribe(MeshNodeBuilder node) {
    // The node stores the outcomes of steps only if it stores events.
    Item.host(node)
        .host(BANK, () -> Behaviors.receiveMessage(this::charge))
        .subscribe(
            Subscription.fromNow(PLACED, BANK),
            (message, bank) ->
                bank.step("charge")
                    .<String>askWithStatus(
                        replyTo -> new Charge(message.value().order(), replyTo)));
  }

  @Test
  void rejectionThatFailsASubscriberOnAnotherNodeIsEvaluatedAgain() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .each(
                (node, index) -> {
                  if (index == 0) {
                    node.host(PLACED);
                  } else {
                    subscribe(node);
                  }
                })
            .start()) {
      get(mesh.asService().publisher(PLACED).publish("ann", new Placed("o-1")));
      mesh.advanceThroughOutage(Duration.ofSeconds(2));
      assertThat(get(mesh.node(0).consumers().parked(SUBSCRIPTION, 1)).toString())
          .contains("no funds")
          .doesNotContain("by call", "mesh-error");

      funded.set(true);
      mesh.advanceThroughOutage(Duration.ofSeconds(10));
      mesh.awaitConsumers(SUBSCRIPTION);
    }
  }

  private void consume(MeshNodeBuilder node) {
    Item.host(node)
        .host(BANK, () -> Behaviors.receiveMessage(this::charge))
        .consume(
            EventConsumer.fromNow("late", Item.CONTRACT, Item.Put.class),
            (event, clients) ->
                StepOutcome.of(
                        clients
                            .client(BANK)
                            .step("charge", StepLimit.until(Instant.EPOCH))
                            .<String>askWithStatus(replyTo -> new Charge(event.key(), replyTo)))
                    .thenAccept(outcome -> outcomes.put(event.key(), outcome)));
  }

  @Test
  void stepIsCertainlyUnstartedOnlyIfNoRestoreCanHaveLostItsRecord() {
    try (MeshCluster mesh = MeshCluster.builder().each((node, index) -> consume(node)).start()) {
      MeshNode first = mesh.node(0);
      get(first.consumers().change("late", ConsumerChange.PAUSE, "", 0));
      Item.persist(mesh, "before", Item.put("before"));
      mesh.advance(Duration.ofSeconds(1));
      MeshNode second = mesh.start();
      mesh.drain(first);
      get(second.consumers().change("late", ConsumerChange.RESUME, "", 0));
      mesh.awaitConsumers("late");
      Item.persist(mesh, "after", Item.put("after"));
      mesh.awaitConsumers("late");

      assertThat(outcomes)
          .containsEntry("before", StepOutcome.UNKNOWN)
          .containsEntry("after", StepOutcome.NOT_STARTED);
    }
  }
}
