package io.actormesh.state.journal;

import io.actormesh.state.row.LifecycleTask;
import io.actormesh.state.row.PreparedEvent;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;

/**
 * The temporary actor that stores the events of an expiry in place of a stopped entity. It replays
 * nothing, because the events are known, and the state after them is empty.
 */
public final class ExpiryWriter extends EventSourcedBehavior<Done, PreparedEvent, Done> {

  private final ActorContext<Done> context;
  private final long after;
  private final List<PreparedEvent> events;
  private final CompletableFuture<Done> ended;

  private ExpiryWriter(
      ActorContext<Done> context,
      LifecycleTask expiry,
      List<PreparedEvent> events,
      CompletableFuture<Done> ended) {
    super(PersistenceId.ofUniqueId(expiry.persistenceId()));
    this.context = context;
    this.after = expiry.sequenceNumber();
    this.events = events;
    this.ended = ended;
  }

  /** Stores events, unless the entity has stored another since it scheduled the expiry. */
  public static CompletionStage<Done> write(
      ActorSystem<?> system, LifecycleTask expiry, List<PreparedEvent> events) {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    Behavior<Done> writer = Behaviors.setup(own -> new ExpiryWriter(own, expiry, events, ended));
    Behavior<Done> parent =
        Behaviors.setup(
            context -> {
              ActorRef<Done> child = context.spawnAnonymous(writer);
              context.watchWith(child, Done.done());
              child.tell(Done.done());
              return Behaviors.receiveMessage(
                  terminated -> {
                    if (!ended.isDone()) {
                      ended.completeExceptionally(
                          new IllegalStateException("The journal failed to store the expiry"));
                    }
                    return Behaviors.stopped();
                  });
            });
    var unused =
        system.systemActorOf(parent, "actormesh-expiry-" + UUID.randomUUID(), Props.empty());
    return ended;
  }

  @Override
  public Recovery recovery() {
    return Recovery.disabled();
  }

  @Override
  public Done emptyState() {
    return Done.done();
  }

  @Override
  public CommandHandler<Done, PreparedEvent, Done> commandHandler() {
    return (state, start) ->
        (lastSequenceNumber(context) == after ? Effect().persist(events) : Effect().none())
            .thenRun(() -> ended.complete(Done.done()))
            .thenStop();
  }

  @Override
  public EventHandler<Done, PreparedEvent> eventHandler() {
    return (state, event) -> state;
  }
}
