package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.Stages;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.testkit.SeededFaults;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests entities that are functions with reminders, seeded faults and invalid events, on H2. */
@Tag("full")
@MeshTest(nodes = 2, config = "actormesh.services.default.deadline = 30 s")
class FunctionFeaturesTest {
  private static final ServiceContract<Append> NOTES = ServiceContract.of("notes", Append.class);

  public record Append(String id, boolean valid, ActorRef<Count> replyTo) {}

  public interface Note {
    record Plain() implements Note {}
  }

  public record Count(int notes) {}

  @EachNode
  static void node(MeshNodeBuilder node) {
    Ledger.host(node);
    node.consume(
        EventConsumer.fromBeginning("interest", Ledger.CONTRACT, Posted.class),
        (event, clients) ->
            !event.value().name().equals("deposit")
                ? CompletableFuture.completedFuture(false)
                : clients
                    .reminders(Ledger.CONTRACT)
                    .<StatusReply<Balance>>at(
                        "interest",
                        clients.clock().instant().plus(Duration.ofDays(1)),
                        replyTo -> new Ledger.Post(event.key(), "interest", 1, replyTo)));
    node.host(
        DurableEntity.builder(NOTES, Note.class, Count.class)
            .emptyState(id -> new Count(0))
            .fold((count, note) -> new Count(count.notes() + 1))
            .on(
                Append.class,
                Append::replyTo,
                (count, append) ->
                    persist(append.valid() ? new Note.Plain() : new Note() {}, next -> next))
            .build(),
        Placement.keyed("id"));
  }

  @Test
  void consumerSchedulesAReminderThatTheEntityReceives(MeshCluster mesh) {
    ServiceClient<Ledger.Command> client = mesh.client(Ledger.CONTRACT);
    get(Ledger.post(client, "saver", "deposit", 100));
    mesh.awaitConsumers();

    mesh.advance(Duration.ofDays(2));

    assertThat(get(Ledger.read(client, "saver")).cents()).isEqualTo(101);
  }

  @Test
  void deduplicatedCommandsTakeEffectOnceUnderSeededFaults(MeshCluster mesh) {
    ServiceClient<Ledger.Command> client = mesh.client(Ledger.CONTRACT);
    Set<Long> replies = new HashSet<>();
    try (SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(1))) {
      for (int round = 0; round < 30; round++) {
        IntStream.range(0, 8)
            .mapToObj(i -> Ledger.postOnce(client, "ann", "pay", 1))
            .toList()
            .forEach(call -> replies.add(get(call).cents()));
      }
      assertThat(faults.report()).contains("LOST_REPLY", "RECOVERY");
    }

    assertThat(replies).hasSize(240);
    assertThat(get(Ledger.read(client, "ann")).events()).isEqualTo(240);
  }

  @Test
  void eventThatCannotBeSerializedFailsOnlyItsCommand(MeshCluster mesh) {
    ServiceClient<Append> client = mesh.client(NOTES);

    List<CompletableFuture<Count>> calls =
        IntStream.range(0, 9)
            .<CompletableFuture<Count>>mapToObj(
                i -> client.ask(replyTo -> new Append("a", i != 4, replyTo)))
            .toList();

    assertThatThrownBy(calls.get(4)::join).hasMessageContaining("MESH-SERVICE-FAILED");
    assertThat(calls.stream().filter(Stages::succeeds).map(call -> get(call).notes()))
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8);
  }
}
