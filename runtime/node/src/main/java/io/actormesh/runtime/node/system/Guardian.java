package io.actormesh.runtime.node.system;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the application's guardian behavior in the actor {@code /user}.
 *
 * <p>Pekko terminates the actor system as soon as that actor stops, which other nodes would see as
 * a crash. The actor therefore outlives the behavior: it reports the end of the behavior, drops all
 * further messages, and keeps its children running until the node has drained.
 */
public final class Guardian {

  /** The maximum number of messages that wait for the behavior to start, as in Pekko. */
  private static final int STASH_CAPACITY = 1000;

  private record Start(Guardian guardian, Supplier<? extends Behavior<?>> factory) {}

  private final CompletableFuture<Done> started = new CompletableFuture<>();
  private final CompletableFuture<Done> ended = new CompletableFuture<>();

  private Guardian() {}

  /** Returns the initial behavior of {@code /user}, which waits for {@link #start}. */
  static Behavior<Void> waiting() {
    Behavior<Object> waiting =
        Behaviors.withStash(
            STASH_CAPACITY,
            stash ->
                Behaviors.receiveMessage(
                    message -> {
                      if (message instanceof Start start) {
                        return stash.unstashAll(start.guardian().intercept(start.factory()));
                      }
                      if (stash.isFull()) {
                        return Behaviors.unhandled();
                      }
                      stash.stash(message);
                      return Behaviors.same();
                    }));
    return waiting.narrow();
  }

  /** Starts the behavior in a system that was created with {@link #waiting}. */
  public static Guardian start(ActorSystem<?> system, Supplier<? extends Behavior<?>> factory) {
    Guardian guardian = new Guardian();
    system.<Object>unsafeUpcast().tell(new Start(guardian, factory));
    return guardian;
  }

  /** Returns a stage that completes after the behavior's setup, and fails if the setup throws. */
  public CompletionStage<Done> whenStarted() {
    return started;
  }

  /** Returns a stage that completes when the behavior stops, and fails if the behavior throws. */
  public CompletionStage<Done> whenEnded() {
    return ended;
  }

  @SuppressWarnings("unchecked") // As in Pekko, the sender is responsible for the message type.
  private Behavior<Object> intercept(Supplier<? extends Behavior<?>> factory) {
    return Behaviors.intercept(
        EndInterceptor::new, Behaviors.setup(context -> (Behavior<Object>) factory.get()));
  }

  private final class EndInterceptor extends BehaviorInterceptor<Object, Object> {

    /** The result of {@code Behaviors.stopped}, which may contain a callback. */
    private @Nullable Behavior<Object> stopped;

    EndInterceptor() {
      super(Object.class);
    }

    @Override
    public Behavior<Object> aroundStart(
        TypedActorContext<Object> context, PreStartTarget<Object> target) {
      Behavior<Object> initial =
          run(context, () -> Behavior.validateAsInitial(target.start(context)));
      started.complete(Done.getInstance());
      return ended.isDone() ? Behaviors.ignore() : initial;
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      return ended.isDone()
          ? Behaviors.unhandled()
          : run(context, () -> target.apply(context, message));
    }

    @Override
    public Behavior<Object> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
      if (signal instanceof PostStop) {
        var unusedLast = target.apply(context, signal);
        if (stopped != null) {
          var unusedStopped = Behavior.interpretSignal(stopped, context, signal);
        }
        return Behaviors.same();
      }
      return ended.isDone() ? Behaviors.same() : run(context, () -> target.apply(context, signal));
    }

    private Behavior<Object> run(
        TypedActorContext<Object> context, Supplier<Behavior<Object>> handler) {
      try {
        // Start the next behavior here, because its setup can also stop or throw.
        Behavior<Object> next = Behavior.start(handler.get(), context);
        if (Behavior.isAlive(next)) {
          return next;
        }
        stopped = next;
        ended.complete(Done.getInstance());
      } catch (Exception | AssertionError e) {
        started.completeExceptionally(e);
        ended.completeExceptionally(e);
      }
      return Behaviors.same();
    }
  }
}
