package io.actormesh.runtime.context;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.InheritedValues;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that {@link ScopeStack} recognizes the private stack frames of this Pekko version and
 * this JDK. If it does not, calls inherit no context, which is safer than another user's.
 */
public final class StackAssumptions {
  private static final String PERSISTENCE = "org.apache.pekko.persistence.typed.";
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StackAssumptions.class);

  private static volatile @Nullable String warning;

  private StackAssumptions() {}

  /** Runs the checks in an actor, and completes when inheritance is verified or disabled. */
  public static CompletionStage<Done> verify(ActorSystem<?> system) {
    CompletableFuture<Boolean> hidden = new CompletableFuture<>();
    Behavior<Runnable> probe =
        Behaviors.withStash(
            1,
            stash -> {
              var unusedResult =
                  hidden.completeAsync(
                      () -> hidesContext(task -> unstash(stash, task)), Runnable::run);
              return Behaviors.stopped();
            });
    var unused = system.systemActorOf(probe, "actormesh-stack-probe", Props.empty());
    return hidden.handle(
        (unstashed, failure) -> {
          require(failure == null && unstashed, "an unstashed message");
          require(hidesContext(StackAssumptions::completeFuture), "the callback of a future");
          require(recognizesPersistence(), "the stash of a persistent actor");
          return Done.getInstance();
        });
  }

  /** Returns the reason for which inheritance is disabled, if it is. */
  public static Optional<String> warning() {
    return Optional.ofNullable(warning);
  }

  /** Returns whether a task sees no context when a handler runs it in the given way. */
  static boolean hidesContext(Consumer<Runnable> runner) {
    CallContext context = OutsideRequest.contextOf(null, null, InheritedValues.NONE);
    AtomicBoolean hidden = new AtomicBoolean();
    WorkScope.continuing(() -> context, false)
        .run(() -> runner.accept(() -> hidden.set(AmbientContext.current() == null)));
    return hidden.get();
  }

  private static void unstash(StashBuffer<Runnable> stash, Runnable task) {
    var unused =
        stash
            .stash(task)
            .unstashAll(
                Behaviors.receiveMessage(
                    message -> {
                      message.run();
                      return Behaviors.same();
                    }));
  }

  private static void completeFuture(Runnable callback) {
    CompletableFuture<Done> future = new CompletableFuture<>();
    var unused = future.thenRun(callback);
    future.complete(Done.getInstance());
  }

  /** Checks only a class name, because a persistent actor would need a journal. */
  private static boolean recognizesPersistence() {
    return !exists(PERSISTENCE + "PersistenceId")
        || exists(PERSISTENCE + "internal.Running$HandlingCommands");
  }

  private static boolean exists(String className) {
    return StackAssumptions.class.getResource("/" + className.replace('.', '/') + ".class") != null;
  }

  private static void require(boolean recognized, String work) {
    if (!recognized) {
      ScopeStack.distrust();
      warning =
          "Unbound calls inherit no identity or deadline, because this node cannot recognize "
              + work
              + " in its versions of Pekko and Java.";
      LOG.error("{} Use supported versions, or set actormesh.context = explicit.", warning);
    }
  }
}
