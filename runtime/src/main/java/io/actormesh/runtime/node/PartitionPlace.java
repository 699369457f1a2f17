package io.actormesh.runtime.node;

import io.actormesh.membership.registry.ControlMessage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A partition of a keyed service, while Pekko's sharding has it on this node: the host serves its
 * keys for as long as this actor lives. Its end is what lets another node begin, so it comes when
 * the last of their actors has stopped.
 */
final class PartitionPlace {

  /** What it is told. */
  sealed interface Command permits Start, Stop, UnusedStopped, Released {}

  /**
   * Makes sure that the partition is somewhere. Sharding brings it to the node that has it.
   *
   * @param partition its number
   */
  record Start(int partition) implements Command, ControlMessage {}

  /** Let another node have it. */
  enum Stop implements Command {
    NOW
  }

  private record UnusedStopped() implements Command {}

  private record Released() implements Command {}

  private final ActorContext<Command> context;
  private final KeyedService service;
  private final int partition;

  private PartitionPlace(ActorContext<Command> context, KeyedService service, int partition) {
    this.context = context;
    this.service = service;
    this.partition = partition;
  }

  static Behavior<Command> create(KeyedService service) {
    return Behaviors.setup(
        context ->
            new PartitionPlace(context, service, Integer.parseInt(context.getSelf().path().name()))
                .run());
  }

  private Behavior<Command> run() {
    service.hold(partition);
    return Behaviors.receive(Command.class)
        .onMessage(Start.class, start -> Behaviors.same())
        .onMessageEquals(Stop.NOW, this::onStop)
        .onMessage(UnusedStopped.class, stopped -> onUnusedStopped())
        .onMessage(Released.class, released -> Behaviors.stopped())
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onStop() {
    context.pipeToSelf(
        service.place().stopUnused(partition), (done, failure) -> new UnusedStopped());
    return Behaviors.same();
  }

  private Behavior<Command> onUnusedStopped() {
    context.pipeToSelf(service.release(partition), (done, failure) -> new Released());
    return Behaviors.same();
  }

  private Behavior<Command> onPostStop() {
    service.ended(partition);
    return Behaviors.same();
  }
}
