package io.actormesh.durable.upgrades;

import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.test.Stages.get;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.DurableEntityBuilder;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** One release of a service that counts its events, with the types of that release. */
record Tally<E, S>(
    ServiceContract<Add> contract,
    Class<E> eventType,
    E event,
    Class<S> stateType,
    IntFunction<S> toState,
    ToIntFunction<S> toCount) {

  /** Stores a number of events, and replies with the number of all events. */
  @FormerName("basket/Add")
  record Add(String id, int events, ActorRef<Integer> replyTo) {}

  record Row(int count) {}

  static ServiceContract<Add> contract(String name) {
    return ServiceContract.builder(name, Add.class)
        .operation(Add.class, operation -> operation.deduplicated(Duration.ofHours(1)))
        .build();
  }

  static String newH2() {
    return "jdbc:h2:mem:"
        + UUID.randomUUID()
        + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  static MeshCluster start(String url, String settings, Consumer<MeshNodeBuilder> release) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s\n" + settings)
        .each((node, index) -> release.accept(node))
        .start();
  }

  static int add(ServiceClient<Add> client, String id, int events) {
    return get(client.<Integer>ask(replyTo -> new Add(id, events, replyTo)));
  }

  int add(MeshCluster mesh, String id, int events) {
    return add(mesh.client(contract), id, events);
  }

  DurableEntityBuilder<Add, E, S> entity() {
    return DurableEntity.builder(contract, eventType, stateType)
        .emptyState(id -> toState.apply(0))
        .fold((state, any) -> toState.apply(toCount.applyAsInt(state) + 1))
        .on(
            Add.class,
            Add::replyTo,
            (state, add) ->
                persistAll(Collections.nCopies(add.events(), event), toCount::applyAsInt));
  }

  View<Row> view(int version) {
    return View.of("counts", version, contract, Row.class)
        .fold(eventType, (row, any) -> Optional.of(new Row(row.map(Row::count).orElse(0) + 1)));
  }

  /** Declares a consumer that collects the keys and sequence numbers of the events. */
  void consume(MeshNodeBuilder node, String name, Collection<String> received) {
    node.consume(
        EventConsumer.fromBeginning(name, contract, eventType),
        (each, clients) ->
            CompletableFuture.completedFuture(received.add(each.key() + each.sequenceNumber())));
  }
}
