package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.context.WorkScope;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.internal.AdaptMessage;
import org.apache.pekko.actor.typed.internal.AdaptWithRegisteredMessageAdapter;
import org.apache.pekko.actor.typed.internal.BehaviorImpl;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import org.apache.pekko.actor.typed.internal.ResumeSupervisor;
import org.apache.pekko.actor.typed.internal.StopSupervisor;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.sysmsg.DeathWatchNotification;
import org.jspecify.annotations.Nullable;
import scala.Function1;

/**
 * Inspects properties of a running behavior for which Pekko has no public API: whether a persistent
 * actor or a supervisor would stash a command, and which supervisors and persistence ID it has. It
 * also handles the internal messages of {@code pipeToSelf} and of message adapters, and abandons
 * stuck actors.
 *
 * <p>Pekko Persistence is identified by class names, because it is an optional dependency. {@code
 * HostGuaranteesTest} or {@code SupervisionTest} fails if a Pekko release changes any of these
 * details.
 */
public final class PekkoInternals {

  private static final String PERSISTENCE = "org.apache.pekko.persistence.typed.";

  /** The actor phase indicated by each behavior or interceptor class. */
  private static final ClassValue<ActorPhase> PHASES =
      new ClassValue<>() {
        @Override
        protected ActorPhase computeValue(Class<?> type) {
          return phaseOf(type.getName());
        }
      };

  /** The field of a restart supervisor that is non-null while it stashes all messages. */
  private static final Field RESTART_IN_PROGRESS = restartInProgressField();

  private PekkoInternals() {}

  private static Field restartInProgressField() {
    for (Field field : RestartSupervisor.class.getDeclaredFields()) {
      // The Scala compiler may prefix the name of a private field with the name of its class.
      if (field.getName().endsWith("restartingInProgress")) {
        field.setAccessible(true);
        return field;
      }
    }
    throw new IllegalStateException("This version of Pekko is not supported.");
  }

  private static ActorPhase phaseOf(String className) {
    if (!className.startsWith(PERSISTENCE)) {
      return ActorPhase.PLAIN;
    }
    if (className.endsWith(".Running$HandlingCommands")) {
      return ActorPhase.IDLE;
    }
    return className.contains(".Running$") ? ActorPhase.WRITING : ActorPhase.RECOVERING;
  }

  /**
   * Notifies an actor's parent that the actor has terminated. Pekko cannot stop an actor whose
   * handler is running, and the termination of the actor system would wait for it.
   */
  static void reportTerminated(ActorRef<?> actor) {
    InternalActorRef child = (InternalActorRef) Adapter.toClassic(actor);
    child.getParent().sendSystemMessage(new DeathWatchNotification(child, true, false));
  }

  /** Returns the phase of an actor, whose current behavior must already be started. */
  static ActorPhase phase(Behavior<?> started) {
    Behavior<?> innermost = started;
    boolean persistent = false;
    while (innermost instanceof InterceptorImpl<?, ?> layer) {
      if (isRestarting(ObservedSupervisor.unwrap(layer.interceptor()))) {
        return ActorPhase.RESTARTING;
      }
      persistent |= PHASES.get(layer.interceptor().getClass()) != ActorPhase.PLAIN;
      innermost = layer.nestedBehavior();
    }
    if (persistent) {
      ActorPhase phase = PHASES.get(innermost.getClass());
      return phase == ActorPhase.PLAIN ? ActorPhase.RECOVERING : phase;
    }
    return ActorPhase.PLAIN;
  }

  /** Returns a started behavior without its interceptors. */
  static Behavior<?> innermost(Behavior<?> started) {
    return started instanceof InterceptorImpl<?, ?> layer
        ? innermost(layer.nestedBehavior())
        : started;
  }

  /** Returns whether an interceptor is a supervisor that waits for a backoff or for children. */
  private static boolean isRestarting(BehaviorInterceptor<?, ?> interceptor) {
    try {
      return restarts(interceptor) && RESTART_IN_PROGRESS.get(interceptor) != null;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("This version of Pekko is not supported.", e);
    }
  }

  /** Returns whether an interceptor is a supervisor with a restart or backoff strategy. */
  static boolean restarts(BehaviorInterceptor<?, ?> interceptor) {
    return interceptor instanceof RestartSupervisor<?, ?>;
  }

  static boolean stops(BehaviorInterceptor<?, ?> interceptor) {
    return interceptor instanceof StopSupervisor<?, ?>;
  }

  /**
   * Returns whether a layer restarts or resumes its behavior, or is the one that stops a persistent
   * actor.
   */
  private static boolean isSupervisor(InterceptorImpl<?, ?> layer) {
    return restarts(layer.interceptor())
        || layer.interceptor() instanceof ResumeSupervisor<?, ?>
        || (stops(layer.interceptor())
            && layer.nestedBehavior() instanceof InterceptorImpl<?, ?> nested
            && PHASES.get(nested.interceptor().getClass()) != ActorPhase.PLAIN);
  }

  /** Returns whether the supervisor of a persistent behavior would handle an exception. */
  static boolean isStoreException(Throwable thrown) {
    String name = thrown.getClass().getName();
    return name.equals(PERSISTENCE + "internal.JournalFailureException")
        || name.equals(PERSISTENCE + "state.internal.DurableStateStoreException");
  }

  /** Returns the behavior with which a supervisor stops an actor because of an exception. */
  static Behavior<Object> failed(Throwable thrown) {
    return BehaviorImpl.failed(thrown);
  }

  /** Returns whether a started behavior has a supervisor that the host has not replaced yet. */
  static boolean hasSupervisor(Behavior<?> started) {
    return started instanceof InterceptorImpl<?, ?> layer
        && (isSupervisor(layer) || hasSupervisor(layer.nestedBehavior()));
  }

  /** Returns a copy of a started behavior with these supervisors replaced. */
  @SuppressWarnings("unchecked") // Each replacement accepts the same messages as the original.
  static <C> Behavior<C> replaceSupervisors(
      Behavior<C> started, UnaryOperator<BehaviorInterceptor<Object, Object>> replacement) {
    if (!(started instanceof InterceptorImpl<?, ?> layer)) {
      return started;
    }
    var interceptor = (BehaviorInterceptor<Object, Object>) layer.interceptor();
    return (Behavior<C>)
        new InterceptorImpl<>(
            isSupervisor(layer) ? replacement.apply(interceptor) : interceptor,
            replaceSupervisors((Behavior<Object>) layer.nestedBehavior(), replacement));
  }

  /** Returns the {@code BehaviorSetup} of a started behavior, or empty if it is not persistent. */
  static Optional<Object> behaviorSetup(Behavior<?> started) {
    Behavior<?> behavior = started;
    while (behavior instanceof InterceptorImpl<?, ?> layer) {
      if (PHASES.get(layer.interceptor().getClass()) != ActorPhase.PLAIN) {
        return Optional.of(behaviorSetupOf(layer.interceptor()));
      }
      behavior = layer.nestedBehavior();
    }
    return Optional.empty();
  }

  /** Reads the {@code BehaviorSetup} that the interceptor of a persistent behavior captures. */
  private static Object behaviorSetupOf(Object interceptor) {
    try {
      for (Field field : interceptor.getClass().getDeclaredFields()) {
        if (field.getType().getSimpleName().equals("BehaviorSetup")) {
          field.setAccessible(true);
          return field.get(interceptor);
        }
      }
      throw new NoSuchFieldException("BehaviorSetup in " + interceptor.getClass().getName());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Pekko Persistence is not supported.", e);
    }
  }

  /** Applies the function of {@code pipeToSelf} or {@code context.ask} to an undelivered result. */
  static @Nullable Object adapt(Object message) {
    return message instanceof AdaptMessage<?, ?> pending ? pending.adapt() : message;
  }

  /**
   * Makes the function of {@code pipeToSelf} return a {@link PipedResult}, if the result's request
   * is known. Must be called on the thread that sends the result.
   */
  static Object withScope(Object message) {
    if (!(message instanceof AdaptMessage<?, ?> pending)) {
      return message;
    }
    WorkScope scope = WorkScope.current();
    return scope == null || scope.origin() == null
        ? message
        : inScope(pending, scope.continuation());
  }

  @SuppressWarnings("unchecked") // The value is the one that the function expects.
  private static Object inScope(AdaptMessage<?, ?> pending, WorkScope scope) {
    var function = (Function1<Object, Object>) pending.adapter();
    return new AdaptMessage<Object, Object>(
        pending.message(),
        result -> {
          Object adapted = scope.call(() -> function.apply(result));
          // Pekko Persistence pipes messages of its own, which must never be held.
          return adapted != null && HeldResults.isFromApplication(adapted)
              ? new PipedResult(adapted, scope)
              : adapted;
        });
  }

  /** Wraps a message so that the receiver applies its message adapter. */
  static Object forRegisteredAdapter(Object message) {
    return new AdaptWithRegisteredMessageAdapter<>(message);
  }

  /** Returns whether an undelivered message still needs the receiver's message adapter. */
  static boolean needsRegisteredAdapter(Object message) {
    return message instanceof AdaptWithRegisteredMessageAdapter<?>;
  }

  /** Returns the exception for which a supervisor has stopped the actor, or null. */
  static @Nullable Throwable failureOf(Behavior<?> behavior) {
    return behavior instanceof BehaviorImpl.FailedBehavior failed ? failed.cause() : null;
  }

  /** Returns whether a supervisor has stopped the actor because of an exception. */
  static boolean isFailed(Behavior<?> behavior) {
    return behavior instanceof BehaviorImpl.FailedBehavior;
  }

  /** Returns whether an exception is Pekko's wrapper for the failure of an unstashed message. */
  static boolean isUnstashFailure(Throwable thrown) {
    return thrown instanceof UnstashException<?>;
  }

  /** Returns an exception without Pekko's wrappers for the failure of an unstashed message. */
  static Throwable unwrapUnstashed(Throwable thrown) {
    return thrown instanceof UnstashException<?> wrapper
        ? unwrapUnstashed(wrapper.cause())
        : thrown;
  }
}
