package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that stores every scan, so that a repeated call is visible in its route. */
final class Parcel extends EventSourcedBehavior<Parcel.Command, Parcel.Scanned, Parcel.Route> {

  sealed interface Command {}

  record Scan(String id, String place, ActorRef<Route> replyTo) implements Command {}

  record Show(String id, ActorRef<Route> replyTo) implements Command {}

  record Scanned(String place) {}

  record Route(List<String> places) {
    static final Route EMPTY = new Route(List.of());

    Route plus(String place) {
      return new Route(Stream.concat(places.stream(), Stream.of(place)).toList());
    }
  }

  private Parcel(String service, String id) {
    super(PersistenceId.of(service, id));
  }

  static ServiceContract<Command> contract(String service) {
    return ServiceContract.builder(service, Command.class)
        .operation(Scan.class, operation -> operation.deduplicated(Duration.ofDays(1)))
        .build();
  }

  static void host(MeshNodeBuilder node, ServiceContract<Command> contract) {
    node.host(
        contract,
        Placement.keyed("id").storing(Scanned.class),
        id -> new Parcel(contract.name(), id));
  }

  static CompletionStage<Route> scan(ServiceClient<Command> client, String id, String place) {
    return client.ask(replyTo -> new Scan(id, place, replyTo));
  }

  static List<String> places(ServiceClient<Command> client, String id) {
    return get(client.<Route>ask(replyTo -> new Show(id, replyTo))).places();
  }

  @Override
  public Route emptyState() {
    return Route.EMPTY;
  }

  @Override
  public CommandHandler<Command, Scanned, Route> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Scan.class,
            scan ->
                Effect()
                    .persist(new Scanned(scan.place()))
                    .thenReply(scan.replyTo(), route -> route))
        .onCommand(Show.class, (route, show) -> Effect().reply(show.replyTo(), route))
        .build();
  }

  @Override
  public EventHandler<Route, Scanned> eventHandler() {
    return (route, event) -> route.plus(event.place());
  }
}
