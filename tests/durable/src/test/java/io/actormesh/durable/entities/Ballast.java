package io.actormesh.durable.entities;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity whose state occupies as many bytes as its last event says. */
final class Ballast extends EventSourcedBehavior<Ballast.Command, Ballast.Loaded, Ballast.Load> {

  sealed interface Command {}

  /** Stores an event, and replies with the number of events. */
  record Add(String id, int bytes, ActorRef<Integer> replyTo) implements Command {}

  /** Stores an event, and leaves the reply to the test, so that the entity stays busy. */
  record Hold(String id, int bytes, ActorRef<Integer> replyTo) implements Command {}

  record Loaded(int bytes, String padding) {}

  record Load(int events, String text) {}

  static final Queue<ActorRef<Integer>> HELD = new ConcurrentLinkedQueue<>();

  private final IntConsumer onEvent;

  private Ballast(PersistenceId id, IntConsumer onEvent) {
    super(id);
    this.onEvent = onEvent;
  }

  /** Hosts a service whose event handler reports the number of the preceding events. */
  static void host(MeshNodeBuilder node, ServiceContract<Command> service, IntConsumer onEvent) {
    node.host(
        service,
        Placement.keyed("id").storing(Loaded.class),
        id -> new Ballast(PersistenceId.of(service.name(), id), onEvent));
  }

  @Override
  public Load emptyState() {
    return new Load(0, "");
  }

  @Override
  public CommandHandler<Command, Loaded, Load> commandHandler() {
    String padding = "p".repeat(500);
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Add.class,
            add ->
                Effect()
                    .persist(new Loaded(add.bytes(), padding))
                    .thenReply(add.replyTo(), Load::events))
        .onCommand(
            Hold.class,
            hold ->
                Effect()
                    .persist(new Loaded(hold.bytes(), padding))
                    .thenRun(() -> HELD.add(hold.replyTo())))
        .build();
  }

  @Override
  public EventHandler<Load, Loaded> eventHandler() {
    return (load, event) -> {
      onEvent.accept(load.events());
      return new Load(load.events() + 1, "x".repeat(event.bytes()));
    };
  }
}
