package io.actormesh.state;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that counts the calls of a deduplicated operation. */
final class Tally extends EventSourcedBehavior<Tally.Command, Tally.Counted, Integer> {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("tally", Command.class)
          .operation(Count.class, op -> op.deduplicated(Duration.ofHours(1)))
          .build();

  sealed interface Command {}

  record Count(String key, String text, ActorRef<Integer> replyTo) implements Command {}

  record Get(String key, ActorRef<Integer> replyTo) implements Command {}

  record Counted(String text) {}

  Tally(String key) {
    super(PersistenceId.ofUniqueId("tally|" + key));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Command, Counted, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Count.class,
            count -> Effect().persist(new Counted(count.text())).thenReply(count.replyTo(), n -> n))
        .onCommand(Get.class, (total, get) -> Effect().reply(get.replyTo(), total))
        .build();
  }

  @Override
  public EventHandler<Integer, Counted> eventHandler() {
    return (total, counted) -> total + 1;
  }
}
