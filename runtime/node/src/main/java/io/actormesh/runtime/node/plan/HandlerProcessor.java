package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.entity.SelfErasure;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.HandlerOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/** The processor that passes events to an application's {@link EventHandler}. */
public final class HandlerProcessor<E> implements EventProcessor {
  private static final CompletionStage<?> DONE = CompletableFuture.completedFuture(Done.done());

  /** A handler that also receives the context of its calls, and the executor of its delivery. */
  interface Handler<E> {
    CompletionStage<?> handle(
        Event<E> event, ServiceClients clients, CallContext context, DeliveryExecutor executor)
        throws Exception;
  }

  private final EventConsumer<E> consumer;
  private final Handler<E> handler;
  private final NodeClients clients;

  private HandlerProcessor(EventConsumer<E> consumer, Handler<E> handler, NodeClients clients) {
    this.consumer = consumer;
    this.handler = handler;
    this.clients = clients;
  }

  /** Returns the declaration of a consumer with a handler. */
  public static <E> DeclaredConsumer declare(EventConsumer<E> consumer, EventHandler<E> handler) {
    return declareWith(
        consumer, node -> (event, clients, context, executor) -> handler.handle(event, clients));
  }

  /** Returns the declaration of a consumer whose handler is created when the node is assembled. */
  static <E> DeclaredConsumer declareWith(
      EventConsumer<E> consumer, Function<NodeClients, Handler<E>> handler) {
    return new DeclaredConsumer(
        consumer.settings(),
        consumer.type(),
        clients -> new HandlerProcessor<>(consumer, handler.apply(clients), clients));
  }

  @Override
  public CompletionStage<?> process(EventBatch batch) {
    SelfErasure erasure = new SelfErasure(consumer.settings().service(), batch.key());
    return handleAll(batch, erasure)
        .thenCompose(handled -> erasure.runIfRequested(batch.consumer(), batch.last()));
  }

  /** Omits an erasure that the handler requests, because it would acknowledge the events. */
  @Override
  public CompletionStage<?> processWithoutCommit(EventBatch batch) {
    return handleAll(batch, new SelfErasure(consumer.settings().service(), batch.key()));
  }

  private CompletionStage<?> handleAll(EventBatch batch, SelfErasure erasure) {
    CompletionStage<?> all = batch.events().isEmpty() ? DONE : handle(batch, 0, erasure);
    for (int i = 1; i < batch.events().size(); i++) {
      int index = i;
      // The previous stage may complete on an event loop, where a handler must not run.
      all = all.thenComposeAsync(previous -> handle(batch, index, erasure), batch.executor());
    }
    return all;
  }

  private CompletionStage<?> handle(EventBatch batch, int index, SelfErasure erasure) {
    Event<Object> event = batch.events().get(index);
    if (!consumer.type().isInstance(event.value())) {
      return DONE;
    }
    String service = consumer.settings().service();
    CallContext context =
        DeliveryScope.of(batch.retry(), service, batch.deliveryId(index))
            .from(batch.persistenceId())
            .abandonIf(batch.abandoned())
            .bind(batch.context(), service);
    return WorkScope.delivering(context)
        .call(
            () ->
                HandlerOutcome.of(
                    context,
                    () ->
                        handler.handle(
                            event.as(consumer.type()),
                            clients.forDelivery(context, erasure::intercept),
                            context,
                            batch.executor())));
  }
}
