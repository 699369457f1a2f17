package io.actormesh.durable.idempotency;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the calls of handlers to a {@code DurableEntity} that declares no deduplication. */
@Tag("extended")
class DeduplicatedDeliveriesTest {

  public record Ping(ActorRef<String> replyTo) {}

  public record Rename(String id, String name, ActorRef<Name> replyTo) {}

  public record Name(String text) {}

  private static final ServiceContract<Ping> EARLY = ServiceContract.of("early", Ping.class);
  private static final ServiceContract<Rename> NAMES =
      ServiceContract.builder("names", Rename.class)
          .operation(Rename.class, OperationBuilder::idempotent)
          .build();

  private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();
  private static final CompletableFuture<CompletionStage<Balance>> EARLY_STEP =
      new CompletableFuture<>();
  private static final CompletableFuture<Boolean> REMINDED = new CompletableFuture<>();

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.default.deadline = 60 s")
            .each(
                (node, index) -> {
                  node.hostWith(
                      EARLY,
                      Placement.everywhere(),
                      clients -> {
                        var ledger = Purses.inDelivery(clients.client(Ledger.CONTRACT), "start");
                        EARLY_STEP.complete(Ledger.post(ledger.step("pay"), "early", "pay", 5));
                        return Behaviors.ignore();
                      });
                  Ledger.host(node);
                  node.host(
                          DurableEntity.builder(NAMES, Name.class, Name.class)
                              .emptyState(id -> new Name(""))
                              .fold((state, event) -> event)
                              .on(
                                  Rename.class,
                                  Rename::replyTo,
                                  (state, rename) -> persist(new Name(rename.name()), next -> next))
                              .build(),
                          Placement.keyed("id"))
                      .consume(
                          EventConsumer.fromBeginning("bonus", Ledger.CONTRACT, Posted.class),
                          DeduplicatedDeliveriesTest::handleAndFailOnce);
                })
            .start();
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
  }

  private static CompletionStage<?> handleAndFailOnce(Event<Posted> event, ServiceClients clients) {
    String id = event.key();
    CompletionStage<?> work;
    switch (event.value().name()) {
      case "deposit" -> work = Ledger.post(clients.client(Ledger.CONTRACT), id, "bonus", 100);
      case "remind" ->
          work =
              clients
                  .reminders(Ledger.CONTRACT)
                  .<StatusReply<Balance>>at(
                      "bonus",
                      clients.clock().instant(),
                      replyTo -> new Ledger.Post(id, "bonus " + FAILED.size(), 100, replyTo))
                  .thenCompose(stored -> REMINDED);
      default -> {
        return completedFuture(false);
      }
    }
    return work.thenRun(
        () -> {
          if (FAILED.add(id)) {
            throw new IllegalStateException("The next call has failed");
          }
        });
  }

  private static long balance(String id) {
    return get(Ledger.read(mesh.client(Ledger.CONTRACT), id)).cents();
  }

  private static void awaitNoReminder(String id) {
    await()
        .atMost(30, SECONDS)
        .until(() -> get(mesh.entities("ledger").reminders(id, 1)).isEmpty());
  }

  @Test
  void consumerThatFailsAfterItsCallDepositsOnce() {
    get(Ledger.post(mesh.client(Ledger.CONTRACT), "ann", "deposit", 0));
    await().atMost(30, SECONDS).until(() -> FAILED.contains("ann"));
    mesh.awaitConsumers();

    assertThat(balance("ann")).isEqualTo(100);
  }

  @Test
  void reminderThatARedeliverySchedulesWithAnotherTimeAndMessageTakesEffectOnce() {
    get(Ledger.post(mesh.client(Ledger.CONTRACT), "bob", "remind", 0));
    await().atMost(30, SECONDS).until(() -> balance("bob") == 100);
    awaitNoReminder("bob");

    REMINDED.complete(true);
    await().atMost(30, SECONDS).until(() -> FAILED.contains("bob"));
    mesh.awaitConsumers();
    awaitNoReminder("bob");

    assertThat(balance("bob")).isEqualTo(100);
  }

  @Test
  void stepOfAStartingNodeWaitsForItsKeyedServiceAndIsStoredUnderItsEntity() {
    assertThat(get(get(EARLY_STEP)).cents()).isEqualTo(5);

    var redelivery = Purses.inDelivery(mesh.client(Ledger.CONTRACT), "start");
    assertThat(get(Ledger.post(redelivery.step("pay"), "early", "pay", 5)).cents()).isEqualTo(5);
  }

  @Test
  void redeliveryMayChangeTheMessageOfAnIdempotentOperation() {
    for (String name : new String[] {"first", "second"}) {
      ServiceClient<Rename> names = Purses.inDelivery(mesh.client(NAMES), "rename");
      assertThat(get(names.<Name>ask(replyTo -> new Rename("ann", name, replyTo))).text())
          .isEqualTo(name);
    }
  }
}
