package io.actormesh.durable.consumers;

import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A handler that records the posts that it has handled, and whose behavior is set by text. */
final class BlogReader implements EventHandler<Blog.Posted> {
  private final Map<String, List<Event<Blog.Posted>>> handled = new ConcurrentHashMap<>();
  private final Map<String, EventHandler<Blog.Posted>> actions = new ConcurrentHashMap<>();

  void on(String text, EventHandler<Blog.Posted> action) {
    actions.put(text, action);
  }

  void failOn(String text) {
    on(text, (event, clients) -> CompletableFuture.failedFuture(new IllegalStateException(text)));
  }

  void accept(String text) {
    actions.remove(text);
  }

  List<Event<Blog.Posted>> events(String key) {
    return handled.getOrDefault(key, List.of());
  }

  List<String> texts(String key) {
    return events(key).stream().map(event -> event.value().text()).toList();
  }

  @Override
  @SuppressWarnings("NullAway") // One test returns null on purpose.
  public CompletionStage<?> handle(Event<Blog.Posted> event, ServiceClients clients)
      throws Exception {
    EventHandler<Blog.Posted> action = actions.get(event.value().text());
    CompletionStage<?> result =
        action == null ? CompletableFuture.completedFuture(true) : action.handle(event, clients);
    return result == null
        ? null
        : result.thenRun(
            () ->
                handled
                    .computeIfAbsent(event.key(), key -> new CopyOnWriteArrayList<>())
                    .add(event));
  }
}
