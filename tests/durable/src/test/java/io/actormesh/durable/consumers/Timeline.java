package io.actormesh.durable.consumers;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity with a deduplicated operation, which consumers call. */
final class Timeline extends EventSourcedBehavior<Timeline.Command, Timeline.Added, List<String>> {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("timeline", Command.class)
          .operation(Add.class, op -> op.deduplicated(Duration.ofHours(1)))
          .build();

  sealed interface Command {}

  record Add(String id, String text, ActorRef<Done> replyTo) implements Command {}

  record Get(String id, ActorRef<Texts> replyTo) implements Command {}

  record Texts(List<String> all) {}

  record Added(String text) {}

  Timeline(String key) {
    super(PersistenceId.of("timeline", key));
  }

  @Override
  public List<String> emptyState() {
    return List.of();
  }

  @Override
  public CommandHandler<Command, Added, List<String>> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Add.class,
            add ->
                Effect()
                    .persist(new Added(add.text()))
                    .thenReply(add.replyTo(), all -> Done.done()))
        .onCommand(Get.class, (all, get) -> Effect().reply(get.replyTo(), new Texts(all)))
        .build();
  }

  @Override
  public EventHandler<List<String>, Added> eventHandler() {
    return (all, added) -> Stream.concat(all.stream(), Stream.of(added.text())).toList();
  }
}
