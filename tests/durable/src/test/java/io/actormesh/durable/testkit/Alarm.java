package io.actormesh.durable.testkit;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that records the application clock's time at each delivery of its reminder. */
final class Alarm extends EventSourcedBehavior<Alarm.Command, Alarm.Rang, Alarm.History> {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("alarm", Command.class);

  sealed interface Command {}

  record Schedule(String id, Duration delay, boolean periodic, ActorRef<Done> replyTo)
      implements Command {}

  record Ring(String id, ActorRef<Done> replyTo) implements Command {}

  record Show(String id, ActorRef<History> replyTo) implements Command {}

  record Rang(Instant time) {}

  record History(List<Instant> times) {}

  private final String id;
  private final ServiceClients clients;

  Alarm(ServiceClients clients, String id) {
    super(PersistenceId.of("alarm", id));
    this.id = id;
    this.clients = clients;
  }

  @Override
  public History emptyState() {
    return new History(List.of());
  }

  @Override
  public CommandHandler<Command, Rang, History> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Show.class, (state, show) -> Effect().reply(show.replyTo(), state))
        .onCommand(
            Schedule.class,
            schedule -> {
              schedule(schedule);
              return Effect().reply(schedule.replyTo(), Done.done());
            })
        .onCommand(
            Ring.class,
            ring -> {
              if (id.equals("broken")) {
                throw new IllegalStateException("The alarm is broken");
              }
              return Effect()
                  .persist(new Rang(clients.clock().instant()))
                  .thenReply(ring.replyTo(), state -> Done.done());
            })
        .build();
  }

  /** Schedules the reminder without waiting, so an advance has to wait for the write. */
  private void schedule(Schedule schedule) {
    var reminders = clients.reminders(CONTRACT);
    Instant time = clients.clock().instant().plus(schedule.delay());
    var unused =
        schedule.periodic()
            ? reminders.<Done>every("ring", schedule.delay(), replyTo -> new Ring(id, replyTo))
            : reminders.<Done>at("ring", time, replyTo -> new Ring(id, replyTo));
  }

  @Override
  public EventHandler<History, Rang> eventHandler() {
    return (state, event) ->
        new History(Stream.concat(state.times().stream(), Stream.of(event.time())).toList());
  }
}
