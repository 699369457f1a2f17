package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.registry.ControlMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The sharding entity that represents a partition of a keyed service on this node. Sharding can
 * reallocate the partition once this actor has stopped. The actor therefore stops only after all
 * nodes have confirmed the handoff offer (see {@link PartitionHandOff}), or after the partition's
 * last entity has stopped.
 */
final class PartitionPlace {

  /** A message of the partition actor. */
  sealed interface Command permits Start, Stop, Prepared, Released {}

  /**
   * A message that causes Cluster Sharding to allocate the partition if it has no owner. The
   * partition actor itself ignores the message.
   *
   * @param partition the partition number
   */
  record Start(int partition) implements Command, ControlMessage {}

  /** The message that Cluster Sharding sends to start the handoff of the partition. */
  enum Stop implements Command {
    NOW
  }

  /**
   * Signals that the partition's idle entities have stopped and the handoff can proceed.
   *
   * @param offered whether all nodes have confirmed the handoff offer
   */
  private record Prepared(boolean offered) implements Command {}

  private record Released() implements Command {}

  private final ActorContext<Command> context;
  private final KeyedService service;
  private final LocalPartitions local;
  private final int partition;
  private boolean handedOff;

  private PartitionPlace(ActorContext<Command> context, KeyedService service, int partition) {
    this.context = context;
    this.service = service;
    this.local = service.local();
    this.partition = partition;
  }

  static Behavior<Command> create(KeyedService service) {
    return Behaviors.setup(
        context ->
            new PartitionPlace(context, service, Integer.parseInt(context.getSelf().path().name()))
                .run());
  }

  private Behavior<Command> run() {
    local.onAllocated(partition);
    return Behaviors.receive(Command.class)
        .onMessage(Start.class, start -> Behaviors.same())
        .onMessageEquals(Stop.NOW, this::onStop)
        .onMessage(Prepared.class, this::onPrepared)
        .onMessage(Released.class, released -> Behaviors.stopped())
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onStop() {
    CompletionStage<Boolean> offered =
        service.canReallocate() ? local.offer(partition) : CompletableFuture.completedFuture(false);
    context.pipeToSelf(
        offered.thenCombine(
            local.ownership().stopUnused(partition), (confirmed, stopped) -> confirmed),
        (confirmed, failure) -> new Prepared(failure == null && confirmed));
    return Behaviors.same();
  }

  private Behavior<Command> onPrepared(Prepared prepared) {
    service.reallocate(partition);
    handedOff = prepared.offered() && service.canReallocate();
    if (handedOff) {
      local.handOff(partition);
      return Behaviors.stopped();
    }
    context.pipeToSelf(local.release(partition), (done, failure) -> new Released());
    return Behaviors.same();
  }

  private Behavior<Command> onPostStop() {
    if (!handedOff) {
      local.onTerminated(partition);
    }
    return Behaviors.same();
  }
}
