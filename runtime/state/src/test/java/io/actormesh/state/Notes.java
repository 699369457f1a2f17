package io.actormesh.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * An event-sourced actor that persists the given events and replies with all of its events. Events
 * that start with {@code #} are tagged.
 */
public final class Notes extends EventSourcedBehavior<Notes.Add, Object, List<Object>> {

  /**
   * A request to persist events. The future {@code all} fails if the actor stops before it replies.
   */
  public record Add(List<Object> events, CompletableFuture<List<Object>> all) {}

  private final List<CompletableFuture<?>> replies = new ArrayList<>();

  public Notes(String id) {
    super(PersistenceId.ofUniqueId(id));
  }

  @Override
  public List<Object> emptyState() {
    return new ArrayList<>();
  }

  @Override
  public CommandHandler<Add, Object, List<Object>> commandHandler() {
    return (notes, add) -> {
      replies.add(add.all());
      return Effect()
          .persist(add.events())
          .thenRun((List<Object> all) -> add.all().complete(List.copyOf(all)));
    };
  }

  @Override
  public EventHandler<List<Object>, Object> eventHandler() {
    return (notes, event) -> {
      notes.add(event);
      return notes;
    };
  }

  @Override
  public Set<String> tagsFor(Object event) {
    return event.toString().startsWith("#") ? Set.of("marked", event.toString()) : Set.of();
  }

  @Override
  public SignalHandler<List<Object>> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            PostStop.instance(),
            notes ->
                replies.forEach(
                    reply -> reply.completeExceptionally(new Exception("actor stopped"))))
        .build();
  }
}
