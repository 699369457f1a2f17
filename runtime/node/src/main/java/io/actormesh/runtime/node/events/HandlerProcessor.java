package io.actormesh.runtime.node.events;

import io.actormesh.runtime.client.IdempotencyScope;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.NodeClients;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The processor that passes events to an application's {@link EventHandler}. */
public final class HandlerProcessor<E> implements EventProcessor {
  private static final CompletionStage<?> DONE = CompletableFuture.completedFuture(Done.done());

  private final EventConsumer<E> consumer;
  private final EventHandler<E> handler;
  private final NodeClients clients;

  private HandlerProcessor(
      EventConsumer<E> consumer, EventHandler<E> handler, NodeClients clients) {
    this.consumer = consumer;
    this.handler = handler;
    this.clients = clients;
  }

  /** Returns the declaration of a consumer with a handler. */
  public static <E> DeclaredConsumer declare(EventConsumer<E> consumer, EventHandler<E> handler) {
    return new DeclaredConsumer(
        consumer.settings(),
        consumer.type(),
        clients -> new HandlerProcessor<>(consumer, handler, clients));
  }

  @Override
  public CompletionStage<?> process(EventBatch batch) {
    CompletionStage<?> all = batch.events().isEmpty() ? DONE : handle(batch, 0);
    for (int i = 1; i < batch.events().size(); i++) {
      int index = i;
      // The previous stage may complete on an event loop, where a handler must not run.
      all = all.thenComposeAsync(previous -> handle(batch, index), batch.executor());
    }
    return all;
  }

  private CompletionStage<?> handle(EventBatch batch, int index) {
    Event<Object> event = batch.events().get(index);
    if (!consumer.type().isInstance(event.value())) {
      return DONE;
    }
    String service = consumer.settings().service();
    IdempotencyScope scope = IdempotencyScope.of(service, batch.deliveryId(index));
    try {
      CompletionStage<?> handled =
          handler.handle(
              new Event<>(
                  event.key(),
                  event.sequenceNumber(),
                  event.timestamp(),
                  consumer.type().cast(event.value())),
              clients.forDelivery(batch.context(), scope));
      return handled != null
          ? handled
          : CompletableFuture.failedFuture(
              new IllegalStateException("The handler returned null (expected: a CompletionStage)"));
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
