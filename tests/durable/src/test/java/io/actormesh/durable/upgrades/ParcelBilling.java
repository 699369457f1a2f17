package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.client.StepOutcome;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * A saga and a view that store the outcomes of steps, a failure after a commit, and an indexed
 * list. The writer's saga fails after its last step.
 */
final class ParcelBilling {

  sealed interface Command {}

  record Quote(ActorRef<StatusReply<String>> replyTo) implements Command {}

  record Book(ActorRef<StatusReply<String>> replyTo) implements Command {}

  record Row(List<String> places, String foldedBy) {}

  private static final String PARCEL = "crate";
  private static final ServiceContract<Parcel.Command> FREIGHT = Parcel.contract("freight");
  private static final ServiceContract<Command> TARIFF =
      ServiceContract.of("tariff", Command.class);

  /** The commands that have reached the stateless service. */
  final List<Command> calls = new CopyOnWriteArrayList<>();

  /** The outcomes of the steps, in order. */
  final List<String> outcomes = new CopyOnWriteArrayList<>();

  private final View<Row> view =
      View.of("freight", 1, FREIGHT, Row.class)
          .fold(Parcel.Scanned.class, this::fold)
          .index("places");

  private final boolean writer;

  ParcelBilling(boolean writer) {
    this.writer = writer;
  }

  void host(MeshNodeBuilder node) {
    Parcel.host(node, FREIGHT);
    ParcelStamp.host(node, writer);
    node.host(TARIFF, this::tariff)
        .view(view)
        .consume(EventConsumer.fromBeginning("biller", FREIGHT, Parcel.Scanned.class), this::bill);
  }

  /** Starts the saga, and waits until the view has the parcel. */
  void scan(MeshCluster mesh) {
    get(Parcel.scan(mesh.client(FREIGHT), PARCEL, "port"));
    mesh.awaitConsumers(view.table().consumer());
  }

  List<Row> parcelsAt(MeshCluster mesh, String place) {
    return get(mesh.view(view).whereContains("places", place).page(10)).rows();
  }

  private Behavior<Command> tariff() {
    return Behaviors.receiveMessage(
        command -> {
          calls.add(command);
          if (command instanceof Quote quote) {
            quote.replyTo().tell(StatusReply.success("quoted by " + role()));
          } else if (command instanceof Book book) {
            book.replyTo().tell(writer ? StatusReply.error("full") : StatusReply.success("booked"));
          }
          return Behaviors.same();
        });
  }

  private CompletionStage<Void> bill(Event<Parcel.Scanned> event, ServiceClients clients) {
    ServiceClient<Command> tariff = clients.client(TARIFF);
    ServiceClient<Command> limited = tariff.step("book", StepLimit.attempts(2));
    return tariff
        .step("quote")
        .askWithStatus(Quote::new)
        .thenAccept(outcomes::add)
        .thenCompose(done -> StepOutcome.of(limited.askWithStatus(Book::new)))
        .thenAccept(outcome -> outcomes.add(outcome.name()))
        .thenCompose(done -> ParcelStamp.stamp(clients, event.key()))
        .thenAccept(outcomes::add)
        .thenRun(
            () -> {
              if (writer) {
                throw new IllegalStateException("Injected failure after the last step");
              }
            });
  }

  private Optional<Row> fold(Optional<Row> row, Event<Parcel.Scanned> event) {
    return Optional.of(new Row(List.of("origin", event.value().place()), role()));
  }

  private String role() {
    return writer ? "writer" : "reader";
  }
}
