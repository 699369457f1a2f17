package io.actormesh.durable.testkit;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.testkit.Visits.Add;
import io.actormesh.durable.testkit.Visits.AddDeduplicated;
import io.actormesh.durable.testkit.Visits.AddIfAbsent;
import io.actormesh.durable.testkit.Visits.AddMisdeclared;
import io.actormesh.durable.testkit.Visits.AddToField;
import io.actormesh.durable.testkit.Visits.Count;
import io.actormesh.durable.testkit.Visits.Remind;
import io.actormesh.durable.testkit.Visits.Visited;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.view.View;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.FaultKind;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.testkit.SeededFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that seeded faults expose defective handlers, and that their corrected versions pass. */
@Tag("full")
@MeshTest(nodes = 2, config = "actormesh.services.default.deadline = 30 s")
class SeededFaultsExposureTest {

  private static final int CALLS = 8;
  private static final int SEEDS = 20;
  private static final int REPETITIONS = Integer.getInteger("faults.repetitions", 2);

  private static final Topic<Visited> TOPIC = Topic.of("visited", Visited.class);
  private static final ServiceContract<Notify> MAIL =
      ServiceContract.builder("mail", Notify.class)
          .operation(Notify.class, OperationBuilder::idempotent)
          .build();

  private static final Queue<String> CONSUMED = new ConcurrentLinkedQueue<>();
  private static final Queue<String> FOLDED = new ConcurrentLinkedQueue<>();
  private static final Queue<String> NOTIFIED = new ConcurrentLinkedQueue<>();

  private static final View<Row> COUNTS =
      View.of("counts", 1, Visits.CONTRACT, Row.class)
          .fold(
              Visited.class,
              (row, event) -> {
                FOLDED.add(event.key());
                return Optional.of(new Row(row.map(Row::visits).orElse(0) + 1));
              });

  record Row(int visits) {}

  record Notify(String visit, ActorRef<Done> replyTo) {}

  private final MeshCluster mesh;

  SeededFaultsExposureTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node) {
    Visits.host(node);
    node.view(COUNTS)
        .consume(
            EventConsumer.fromNow("log", Visits.CONTRACT, Visited.class),
            (event, clients) -> completedFuture(CONSUMED.add(event.id())))
        .consume(
            EventConsumer.fromNow("copy", Visits.CONTRACT, Visited.class),
            (event, clients) ->
                event.key().equals("original")
                    ? clients
                        .client(Visits.CONTRACT)
                        .<Integer>ask(r -> new AddDeduplicated("copy", r))
                    : completedFuture(0))
        .consume(
            EventConsumer.fromNow("forward", Visits.CONTRACT, Visited.class),
            (event, clients) ->
                event.key().equals("source")
                    ? clients.client(Visits.CONTRACT).<Integer>ask(r -> new Add("target", r))
                    : completedFuture(0))
        .host(TOPIC)
        .host(
            MAIL,
            () ->
                Behaviors.receiveMessage(
                    notify -> {
                      NOTIFIED.add(notify.visit());
                      notify.replyTo().tell(Done.done());
                      return Behaviors.same();
                    }))
        .subscribe(
            Subscription.fromNow(TOPIC, MAIL),
            (message, mail) -> mail.<Done>ask(r -> new Notify(message.value().visit(), r)));
  }

  @Test
  void exposesHandlerThatIsWronglyDeclaredIdempotent() {
    assertExposes(
        "misdeclared handler",
        FaultKind.LOST_REPLY,
        () -> increaseOf("ann", () -> askRepeatedly(r -> new AddMisdeclared("ann", r))) == CALLS);
  }

  @Test
  void exposesStateOutsideOfEvents() {
    assertExposes(
        "state outside of events",
        FaultKind.RECOVERY,
        () -> {
          List<Integer> counts = askRepeatedly(r -> new AddToField("bo", r));
          return counts.get(CALLS - 1) - counts.get(0) == CALLS - 1;
        });
  }

  @Test
  void exposesConsumerThatIsNotIdempotent() {
    mesh.awaitConsumers();
    assertExposes(
        "consumer",
        FaultKind.REPEATED_EVENT,
        () -> {
          CONSUMED.clear();
          askRepeatedly(r -> new Add("cy", r));
          mesh.awaitConsumers();
          assertThat(Set.copyOf(CONSUMED)).hasSize(CALLS);
          return CONSUMED.size() == CALLS;
        });
  }

  @Test
  void exposesReminderHandlerThatIsNotIdempotent() {
    assertExposes(
        "reminder handler",
        FaultKind.REPEATED_REMINDER,
        () -> increaseOf("di", () -> remind("di", false)) == CALLS);
  }

  @Test
  void exposesSubscriberThatIsNotIdempotent() {
    mesh.injectFaults(
        FaultPlan.seeded(1).withKinds(FaultKind.REPEATED_EVENT).withServices("visited"));

    for (int i = 0; i < CALLS; i++) {
      mesh.publisher(TOPIC).publish("ed", new Visited("visit-" + i)).join();
    }
    mesh.awaitConsumers();

    assertThat(Set.copyOf(NOTIFIED)).hasSize(CALLS);
    assertThat(NOTIFIED).hasSizeGreaterThan(CALLS);
  }

  @Test
  void viewFoldsRepeatedEventsTwiceButAppliesThemOnce() {
    mesh.injectFaults(FaultPlan.seeded(1).withKinds(FaultKind.REPEATED_EVENT));

    askRepeatedly(r -> new Add("flo", r));
    mesh.awaitConsumers();

    assertThat(Collections.frequency(FOLDED, "flo")).isGreaterThan(CALLS);
    assertThat(mesh.view(COUNTS).get("flo").toCompletableFuture().join()).contains(new Row(CALLS));
  }

  @Test
  void correctHandlersConsumerAndViewPassWithEverySeed() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      mesh.injectFaults(FaultPlan.seeded(seed));

      ask(r -> new AddDeduplicated("original", r));
      ask(r -> new AddIfAbsent("original", UUID.randomUUID().toString(), r));
      ask(r -> new AddDeduplicated("original", r));
      ask(r -> new AddIfAbsent("original", UUID.randomUUID().toString(), r));
      assertThat(ask(r -> new Count("original", r))).isEqualTo(4 * seed);
    }
    mesh.awaitConsumers();

    assertThat(ask(r -> new Count("copy", r))).isEqualTo(4 * SEEDS);
    assertThat(mesh.view(COUNTS).get("copy").toCompletableFuture().join())
        .contains(new Row(4 * SEEDS));
  }

  @Test
  void consumerCatchesUpAfterLostReplyFailsItsHandler() {
    SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(1).withKinds(FaultKind.LOST_REPLY));

    for (int i = 0; i < CALLS; i++) {
      ask(r -> new AddDeduplicated("source", r));
    }
    mesh.awaitConsumers();

    long lost = faults.report().lines().filter(line -> line.contains("add, key target")).count();
    assertThat(lost).isPositive();
    assertThat((long) ask(r -> new Count("target", r))).isEqualTo(CALLS + lost);
  }

  @Test
  void addsEachVisitOnce(MeshCluster mesh) {
    mesh.injectFaults();

    var visits = mesh.client(Visits.CONTRACT);
    for (int i = 1; i <= 20; i++) {
      String visit = "visit-" + i;
      assertThat(visits.ask(AddIfAbsent::new, "hal", visit).join()).isEqualTo(i);
    }
  }

  @Test
  void idempotentReminderHandlerPassesWithEverySeed() {
    // Each seed waits for a poll of the reminders, so this test has fewer seeds.
    for (int seed = 1; seed <= 4; seed++) {
      mesh.injectFaults(FaultPlan.seeded(seed));

      remind("gus", true);

      assertThat(ask(r -> new Count("gus", r))).isEqualTo(CALLS * seed);
    }
  }

  /** Asserts that a scenario passes without faults, and that a seed makes it fail in every run. */
  private void assertExposes(String defect, FaultKind kind, BooleanSupplier passes) {
    assertThat(passes.getAsBoolean()).as("the result without faults").isTrue();
    int failures = 0;
    for (int i = 0; i < REPETITIONS; i++) {
      try (SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(1).withKinds(kind))) {
        if (!passes.getAsBoolean()) {
          failures++;
          assertThat(faults.report()).contains(kind + " visits/");
        }
      }
    }
    System.out.println(
        "RESULT " + defect + ": the seed failed " + failures + " of " + REPETITIONS + " runs");
    assertThat(failures).isEqualTo(REPETITIONS);
  }

  private void remind(String key, boolean idempotent) {
    for (int i = 0; i < CALLS; i++) {
      String name = "visit-" + i;
      ask(r -> new Remind(key, name, UUID.randomUUID().toString(), idempotent, r));
    }
    await()
        .until(
            () -> mesh.entities("visits").reminders(key, 1).toCompletableFuture().join().isEmpty());
  }

  private int increaseOf(String key, Runnable action) {
    int before = ask(r -> new Count(key, r));
    action.run();
    return ask(r -> new Count(key, r)) - before;
  }

  private List<Integer> askRepeatedly(Function<ActorRef<Integer>, Visits.Command> message) {
    List<Integer> counts = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      counts.add(ask(message));
    }
    return counts;
  }

  private int ask(Function<ActorRef<Integer>, Visits.Command> message) {
    return mesh.client(Visits.CONTRACT).<Integer>ask(message).join();
  }
}
