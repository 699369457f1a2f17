package io.actormesh.state;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * A persistent actor that warms up the persistence stack. The actor is started repeatedly; in each
 * run, it recovers, persists one event and stops. These runs initialize the plugins and their
 * connections and load thousands of classes. On a busy machine the initialization takes seconds,
 * which would otherwise delay the first calls after entities move to the node.
 */
final class WarmUp extends EventSourcedBehavior<String, String, String> {

  private static final String NAME = "actormesh-warm-up";

  /**
   * The number of runs. The third run is the first that both loads a snapshot and replays an event,
   * so three runs cover the whole recovery path.
   */
  private static final int RUNS = 3;

  private final CompletableFuture<Boolean> stored;

  private WarmUp(String id, CompletableFuture<Boolean> stored) {
    super(PersistenceId.ofUniqueId(id));
    this.stored = stored;
  }

  /** Generates a persistence ID that is unique across all nodes. */
  static String id() {
    return NAME + "|" + UUID.randomUUID();
  }

  /** Runs the warm-up. The stage completes when all runs have finished or the store has failed. */
  static CompletionStage<Done> run(ActorSystem<?> system, String id) {
    return run(system, id, 1);
  }

  private static CompletionStage<Done> run(ActorSystem<?> system, String id, int runNumber) {
    CompletableFuture<Boolean> stored = new CompletableFuture<>();
    system.systemActorOf(new WarmUp(id, stored), NAME + "-" + runNumber, Props.empty()).tell(NAME);
    return stored.thenCompose(
        succeeded ->
            succeeded && runNumber < RUNS
                ? run(system, id, runNumber + 1)
                : CompletableFuture.completedFuture(Done.getInstance()));
  }

  @Override
  public String emptyState() {
    return "";
  }

  /**
   * Returns the command handler. It uses the same builders as applications do, so that the builder
   * classes are loaded too.
   */
  @Override
  public CommandHandler<String, String, String> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            String.class,
            command -> Effect().persist(command).thenRun(state -> stored.complete(true)).thenStop())
        .build();
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(String.class, (state, event) -> state)
        .build();
  }

  @Override
  public boolean shouldSnapshot(String state, String event, long sequenceNumber) {
    return sequenceNumber == 1;
  }

  @Override
  public SignalHandler<String> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryFailed.class, (state, failed) -> stored.complete(false))
        .onSignal(PostStop.instance(), state -> stored.complete(false))
        .build();
  }
}
