package io.actormesh.durable.entities;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import scala.util.Failure;

/** A counter in each persistent form, whose code throws where a test has armed it. */
final class Fragile {

  /** A place in the application's code. */
  enum Point {
    EMPTY_STATE,
    FOLD,
    ADAPTER,
    RECOVERY_COMPLETED,
    EVENT_CONSTRUCTOR,
    STATE_CONSTRUCTOR,
    VIEW,
    CONSUMER;

    /** The number of the only event or state for which a point throws. */
    static final int NUMBER = 2;

    private static final Map<String, Throwable> ARMED = new ConcurrentHashMap<>();
    private static final Set<String> THROWN = ConcurrentHashMap.newKeySet();

    void arm(String key, Throwable error) {
      ARMED.put(name() + key, error);
    }

    void disarm(String key) {
      ARMED.remove(name() + key);
    }

    boolean hasThrown(String key) {
      return THROWN.contains(name() + key);
    }

    void pass(String key, int number) {
      Throwable error = ARMED.get(name() + key);
      if (error != null && number == NUMBER) {
        THROWN.add(name() + key);
        // This also throws a checked exception, as Scala or Kotlin code can.
        var unused = new Failure<>(error).get();
      }
    }
  }

  sealed interface Command {}

  record Add(String id, ActorRef<Integer> replyTo) implements Command {}

  record Get(String id, ActorRef<Integer> replyTo) implements Command {}

  record Stop(String id, ActorRef<Integer> replyTo) implements Command {}

  record Counted(String id, int number) {
    Counted {
      Point.EVENT_CONSTRUCTOR.pass(id, number);
    }
  }

  record Count(String id, int events) {
    Count {
      Point.STATE_CONSTRUCTOR.pass(id, events);
    }

    Count next() {
      return new Count(id, events + 1);
    }
  }

  private Fragile() {}

  private static Count empty(String id) {
    Point.EMPTY_STATE.pass(id, Point.NUMBER);
    return new Count(id, 0);
  }

  private static Count fold(Count count, Counted event) {
    Point.FOLD.pass(event.id(), event.number());
    return count.next();
  }

  private static Counted nextEvent(Count count) {
    return new Counted(count.id(), count.events() + 1);
  }

  static DurableEntity<Command, Counted, Count> functions(ServiceContract<Command> contract) {
    return DurableEntity.builder(contract, Counted.class, Count.class)
        .emptyState(Fragile::empty)
        .fold(Fragile::fold)
        .on(
            Add.class,
            Add::replyTo,
            (count, add) -> EntityDecision.persist(nextEvent(count), Count::events))
        .on(Get.class, Get::replyTo, (count, get) -> EntityDecision.reply(count.events()))
        .on(Stop.class, Stop::replyTo, (count, stop) -> EntityDecision.reply(count.events()))
        .build();
  }

  static final class Events extends EventSourcedBehavior<Command, Counted, Count> {
    private final String id;

    Events(String service, String id) {
      super(PersistenceId.of(service, id));
      this.id = id;
    }

    @Override
    public Count emptyState() {
      return empty(id);
    }

    @Override
    public CommandHandler<Command, Counted, Count> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Add.class,
              (count, add) ->
                  Effect().persist(nextEvent(count)).thenReply(add.replyTo(), Count::events))
          .onCommand(Get.class, (count, get) -> Effect().reply(get.replyTo(), count.events()))
          .onCommand(Stop.class, stop -> Effect().stop().thenReply(stop.replyTo(), Count::events))
          .build();
    }

    @Override
    public EventHandler<Count, Counted> eventHandler() {
      return Fragile::fold;
    }

    @Override
    public boolean shouldSnapshot(Count count, Counted event, long sequenceNumber) {
      return id.endsWith(Point.STATE_CONSTRUCTOR.name());
    }

    @Override
    public SignalHandler<Count> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              count -> Point.RECOVERY_COMPLETED.pass(id, Point.NUMBER))
          .build();
    }

    @Override
    public EventAdapter<Counted, Counted> eventAdapter() {
      return new EventAdapter<>() {
        @Override
        public Counted toJournal(Counted event) {
          return event;
        }

        @Override
        public String manifest(Counted event) {
          return "";
        }

        @Override
        public EventSeq<Counted> fromJournal(Counted event, String manifest) {
          Point.ADAPTER.pass(id, event.number());
          return EventSeq.single(event);
        }
      };
    }
  }

  static final class State extends DurableStateBehavior<Command, Count> {
    private final String id;

    State(String service, String id) {
      super(PersistenceId.of(service, id));
      this.id = id;
    }

    @Override
    public Count emptyState() {
      return empty(id);
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, Count>
        commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Add.class,
              (count, add) ->
                  Effect().persist(count.next()).thenReply(add.replyTo(), Count::events))
          .onCommand(Get.class, (count, get) -> Effect().reply(get.replyTo(), count.events()))
          .build();
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.SignalHandler<Count> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              org.apache.pekko.persistence.typed.state.RecoveryCompleted.instance(),
              count -> Point.RECOVERY_COMPLETED.pass(id, Point.NUMBER))
          .build();
    }
  }
}
