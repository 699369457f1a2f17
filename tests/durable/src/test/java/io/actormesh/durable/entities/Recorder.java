package io.actormesh.durable.entities;

import io.actormesh.runtime.client.MeshRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/**
 * A test service that writes strings (labels) to a {@link FakeStore}, with one implementation for
 * each kind of behavior.
 */
final class Recorder {

  private static final String CLOSED = "closed";
  private static final String OPENED = "opened";

  /**
   * The kinds of behavior. {@link HostGuaranteesTest} runs its tests for every kind that is listed
   * here.
   */
  enum Kind {
    EVENT_SOURCED(id -> new EventSourced(id, Optional.empty())),
    EVENT_SOURCED_WITH_BACKOFF(id -> new EventSourced(id, Optional.of(backoff()))),
    DURABLE_STATE(id -> new Durable(id, Optional.empty())),
    DURABLE_STATE_WITH_BACKOFF(id -> new Durable(id, Optional.of(backoff()))),
    SUPERVISED_EVENT_SOURCED(id -> supervised(new EventSourced(id, Optional.of(backoff())))),
    STASHING(id -> Behaviors.withStash(10, stash -> stashing(FakeStore.of(id), stash, false)));

    @SuppressWarnings("ImmutableEnumChecker") // The factory functions are stateless.
    private final Function<String, Behavior<Command>> factory;

    Kind(Function<String, Behavior<Command>> factory) {
      this.factory = factory;
    }

    Behavior<Command> create(String persistenceId) {
      return factory.apply(persistenceId);
    }
  }

  sealed interface Command {}

  /** Stores a label, and replies with the user of the request. */
  record Write(String key, String label, ActorRef<String> replyTo) implements Command {}

  record WriteOneWay(String key, String label) implements Command {}

  /** Makes the actor stash {@link WhoAmI} messages until it receives {@link Open}. */
  record Close(String key, ActorRef<String> replyTo) implements Command {}

  record Open(String key, ActorRef<String> replyTo) implements Command {}

  record WhoAmI(String key, ActorRef<String> replyTo) implements Command {}

  record Unknown(String key, ActorRef<String> replyTo) implements Command {}

  /** Makes the command handler throw an exception. */
  record Fail(String key, ActorRef<String> replyTo) implements Command {}

  private Recorder() {}

  private static Behavior<Command> supervised(Behavior<Command> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(IllegalStateException.class, SupervisorStrategy.restart());
  }

  private static BackoffSupervisorStrategy backoff() {
    return SupervisorStrategy.restartWithBackoff(Duration.ofMillis(50), Duration.ofMillis(200), 0);
  }

  private static String userOf(ActorRef<String> replyTo) {
    return MeshRequest.of(replyTo)
        .context()
        .map(context -> context.baggage().get("user"))
        .orElse("nobody");
  }

  /**
   * Creates a non-persistent behavior that uses a {@code StashBuffer}. The actor blocks during each
   * write, so that a slow store delays it just as it delays the persistent behaviors.
   */
  private static Behavior<Command> stashing(
      FakeStore store, StashBuffer<Command> stash, boolean closed) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Write write) {
            store.write(write.label()).join();
            write.replyTo().tell(userOf(write.replyTo()));
          } else if (command instanceof WriteOneWay write) {
            store.write(write.label()).join();
          } else if (command instanceof Close close) {
            close.replyTo().tell(userOf(close.replyTo()));
            return stashing(store, stash, true);
          } else if (command instanceof Open open) {
            open.replyTo().tell(userOf(open.replyTo()));
            return stash.unstashAll(stashing(store, stash, false));
          } else if (command instanceof WhoAmI && closed) {
            stash.stash(command);
          } else if (command instanceof WhoAmI request) {
            request.replyTo().tell(userOf(request.replyTo()));
          } else {
            return Behaviors.unhandled();
          }
          return Behaviors.same();
        });
  }

  /**
   * An event-sourced implementation whose state is the latest label. Its handler for {@link Open}
   * unstashes messages without persisting an event, to cover that error-prone case.
   */
  private static final class EventSourced extends EventSourcedBehavior<Command, String, String> {

    private boolean closed;

    EventSourced(String id, Optional<BackoffSupervisorStrategy> onFailure) {
      super(PersistenceId.ofUniqueId(id), onFailure);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Command, String, String> commandHandler() {
      return (state, command) -> {
        if (command instanceof Write write) {
          return Effect()
              .persist(write.label())
              .thenReply(write.replyTo(), after -> userOf(write.replyTo()));
        } else if (command instanceof WriteOneWay write) {
          return Effect().persist(write.label());
        } else if (command instanceof Close close) {
          closed = true;
          return Effect().reply(close.replyTo(), userOf(close.replyTo()));
        } else if (command instanceof Open open) {
          closed = false;
          return Effect().reply(open.replyTo(), userOf(open.replyTo())).thenUnstashAll();
        } else if (command instanceof WhoAmI request) {
          return closed
              ? Effect().stash()
              : Effect().reply(request.replyTo(), userOf(request.replyTo()));
        } else if (command instanceof Fail) {
          throw new IllegalStateException("invalid command");
        }
        return Effect().unhandled();
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, label) -> label;
    }
  }

  /**
   * A durable-state implementation whose state is the latest label. Its handler for {@link Open}
   * unstashes messages after persisting the state.
   */
  private static final class Durable extends DurableStateBehavior<Command, String> {

    Durable(String id, Optional<BackoffSupervisorStrategy> onFailure) {
      super(PersistenceId.ofUniqueId(id), onFailure);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, String>
        commandHandler() {
      return (state, command) -> {
        if (command instanceof Write write) {
          return Effect()
              .persist(write.label())
              .thenReply(write.replyTo(), after -> userOf(write.replyTo()));
        } else if (command instanceof WriteOneWay write) {
          return Effect().persist(write.label());
        } else if (command instanceof Close close) {
          return Effect()
              .persist(CLOSED)
              .thenReply(close.replyTo(), after -> userOf(close.replyTo()));
        } else if (command instanceof Open open) {
          return Effect()
              .persist(OPENED)
              .thenReply(open.replyTo(), after -> userOf(open.replyTo()))
              .thenUnstashAll();
        } else if (command instanceof WhoAmI request) {
          return state.equals(CLOSED)
              ? Effect().stash()
              : Effect().reply(request.replyTo(), userOf(request.replyTo()));
        }
        return Effect().unhandled();
      };
    }
  }
}
