package io.actormesh.durable.consumers;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced entity for the tests of consumers. Its state is the number of its events. */
class Blog extends EventSourcedBehavior<Blog.Command, Blog.Entry, Integer> {

  static final ServiceContract<Command> CONTRACT = contract("blog");

  sealed interface Command {}

  /** Persists one event for each text, in one write. The text {@code +1} becomes a like. */
  record Write(String id, List<String> texts, ActorRef<Integer> replyTo) implements Command {}

  sealed interface Entry {}

  record Posted(String text) implements Entry {}

  record Liked() implements Entry {}

  Blog(String service, String key) {
    super(PersistenceId.of(service, key));
  }

  static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  static KeyedPlacement placement() {
    return Placement.keyed("id").storing(Entry.class);
  }

  static void host(MeshNodeBuilder node) {
    node.host(CONTRACT, placement(), key -> new Blog("blog", key));
  }

  static CompletionStage<Integer> write(ServiceClients clients, String key, String... texts) {
    return write(clients, CONTRACT, key, texts);
  }

  static CompletionStage<Integer> write(
      ServiceClients clients, ServiceContract<Command> contract, String key, String... texts) {
    return clients.client(contract).ask(replyTo -> new Write(key, Arrays.asList(texts), replyTo));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Command, Entry, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Write.class,
            write ->
                Effect()
                    .persist(write.texts().stream().map(Blog::entry).toList())
                    .thenReply(write.replyTo(), count -> count))
        .build();
  }

  private static Entry entry(String text) {
    return text.equals("+1") ? new Liked() : new Posted(text);
  }

  @Override
  public EventHandler<Integer, Entry> eventHandler() {
    return (count, event) -> count + 1;
  }

  @Override
  public Set<String> tagsFor(Entry event) {
    return event instanceof Posted posted && posted.text().startsWith("#")
        ? Set.of("tagged")
        : Set.of();
  }
}
