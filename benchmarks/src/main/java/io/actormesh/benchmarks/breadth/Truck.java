package io.actormesh.benchmarks.breadth;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.benchmarks.breadth.Shipment.Parcel;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A durable entity whose state is a mutable list with the parcels of its latest shipment. */
public final class Truck {

  public sealed interface Command {}

  /** Replaces the cargo, and replies with its number of parcels. */
  public record Load(String id, Shipment shipment, ActorRef<Integer> replyTo) implements Command {}

  /** Requests the last parcel. */
  public record Peek(String id, ActorRef<Parcel> replyTo) implements Command {}

  /** Passes a shipment to the entity's observer, and stores nothing. */
  public record Notify(String id, Shipment shipment, ActorRef<Integer> replyTo)
      implements Command {}

  public record Loaded(Shipment shipment) {}

  public record Cargo(List<Parcel> parcels) {}

  private Truck() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  static DurableEntity<Command, Loaded, Cargo> entity(
      ServiceContract<Command> contract, Consumer<Shipment> observer) {
    return DurableEntity.builder(contract, Loaded.class, Cargo.class)
        .emptyState(id -> new Cargo(new ArrayList<>()))
        .fold((cargo, loaded) -> new Cargo(new ArrayList<>(loaded.shipment().parcels())))
        .on(
            Load.class,
            Load::replyTo,
            (cargo, load) -> persist(new Loaded(load.shipment()), next -> next.parcels().size()))
        .on(
            Peek.class,
            Peek::replyTo,
            (cargo, peek) -> reply(cargo.parcels().get(cargo.parcels().size() - 1)))
        .on(
            Notify.class,
            Notify::replyTo,
            (cargo, notify) -> {
              observer.accept(notify.shipment());
              return reply(0);
            })
        .build();
  }
}
