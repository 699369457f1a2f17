package io.actormesh.testkit;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** An entity whose messages do not contain its key. */
final class Counter {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("counter", Command.class);

  sealed interface Command {}

  record Increment(ActorRef<Count> replyTo) implements Command {}

  record Add(int amount) implements Command {}

  record Subtract(int amount, ActorRef<StatusReply<Count>> replyTo) implements Command {}

  record Follow(ActorRef<Source<Count, NotUsed>> replyTo) implements Command {}

  /** Replies and then stops the actor. */
  record Stop(ActorRef<Count> replyTo) implements Command {}

  /** A reply. The incarnation identifies the actor that sent it. */
  record Count(String id, int value, UUID incarnation) {}

  private Counter() {}

  static Behavior<Command> create(String id) {
    return counting(new Count(id, 0, UUID.randomUUID()));
  }

  private static Behavior<Command> counting(Count count) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Increment.class,
            increment -> {
              increment.replyTo().tell(plus(count, 1));
              return counting(plus(count, 1));
            })
        .onMessage(Add.class, add -> counting(plus(count, add.amount())))
        .onMessage(
            Subtract.class,
            subtract -> {
              if (subtract.amount() > count.value()) {
                subtract.replyTo().tell(StatusReply.error("the count is too low"));
                return Behaviors.same();
              }
              subtract.replyTo().tell(StatusReply.success(plus(count, -subtract.amount())));
              return counting(plus(count, -subtract.amount()));
            })
        .onMessage(
            Follow.class,
            follow -> {
              follow.replyTo().tell(Source.from(List.of(count, count)));
              return Behaviors.same();
            })
        .onMessage(
            Stop.class,
            stop -> {
              stop.replyTo().tell(count);
              return Behaviors.stopped();
            })
        .build();
  }

  private static Count plus(Count count, int amount) {
    return new Count(count.id(), count.value() + amount, count.incarnation());
  }
}
