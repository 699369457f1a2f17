package io.actormesh.state;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.jspecify.annotations.Nullable;

/** The source of the views in tests. It persists the events that a caller sends. */
final class Item extends EventSourcedBehavior<Item.Command, Item.Change, Item.Count> {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("item", Command.class).build();

  /** The key whose entity deletes its events after a snapshot. */
  static final String TRIMMED = "trimmed";

  static final View<Row> VIEW = view(1);

  sealed interface Command {}

  record Persist(String key, List<Change> changes, ActorRef<Done> replyTo) implements Command {}

  sealed interface Change {}

  record Put(@Nullable String group, @Nullable String label, @Nullable Long order)
      implements Change {}

  record Removed() implements Change {}

  record Count(int events) {}

  /** A row whose first two fields and {@code order} are reserved words in SQL. */
  record Row(
      String key, @Nullable String group, @Nullable String label, @Nullable Long order, int puts) {}

  private final String key;

  private Item(String key) {
    super(PersistenceId.of("item", key));
    this.key = key;
  }

  static View<Row> view(int version) {
    return View.of("items", version, CONTRACT, Row.class)
        .fold(Put.class, Item::afterPut)
        .fold(Removed.class, (row, event) -> Optional.empty())
        .index("group", "order", "label")
        .index("group", "label");
  }

  private static Optional<Row> afterPut(Optional<Row> row, Event<Put> event) {
    Put put = event.value();
    int puts = row.map(Row::puts).orElse(0) + 1;
    return Optional.of(new Row(event.key(), put.group(), put.label(), put.order(), puts));
  }

  static MeshNodeBuilder host(MeshNodeBuilder node) {
    return node.host(
        CONTRACT, Placement.keyed("key").storing(Change.class, Count.class), Item::new);
  }

  static Put put(String group) {
    return new Put(group, null, null);
  }

  static CompletionStage<Done> send(ServiceClients clients, String key, Change... changes) {
    return clients.client(CONTRACT).ask(replyTo -> new Persist(key, List.of(changes), replyTo));
  }

  static void persist(ServiceClients clients, String key, Change... changes) {
    Stages.get(send(clients, key, changes));
  }

  /** Returns the row of a key after all its events have been applied. */
  static <R> Optional<R> current(ViewClient<R> view, String key) {
    return Stages.get(view.awaiting(key, Duration.ofSeconds(30)).get(key));
  }

  @Override
  public Count emptyState() {
    return new Count(0);
  }

  @Override
  public CommandHandler<Command, Change, Count> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Persist.class,
            persist ->
                Effect()
                    .persist(persist.changes())
                    .thenReply(persist.replyTo(), count -> Done.getInstance()))
        .build();
  }

  @Override
  public EventHandler<Count, Change> eventHandler() {
    return (count, change) -> new Count(count.events() + 1);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return key.equals(TRIMMED)
        ? RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot()
        : RetentionCriteria.disabled();
  }
}
