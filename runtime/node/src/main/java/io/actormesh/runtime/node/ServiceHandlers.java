package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.japi.function.Function2;
import org.apache.pekko.japi.function.Procedure2;
import org.apache.pekko.pattern.StatusReply;

/**
 * A builder for a service whose handlers are functions from a request to its reply. Each function
 * also receives clients that are bound to the request. The builder is not thread-safe.
 *
 * <pre>{@code
 * clients.handlers(CONTRACT)
 *     .on(Find.class, Find::replyTo, (find, bound) -> repository.find(find.id()))
 *     .build();
 * }</pre>
 *
 * <p>A stateless service runs its functions concurrently, so they must be thread-safe. They may
 * block. An entity or a singleton runs one at a time, but does not wait for a returned stage. An
 * exception or a failed stage fails only its call, as with {@link MeshReplies}, so a function
 * rejects a request by throwing a declared error. The node interrupts a function that is still
 * running 10 s after its deadline, unless it handles a one-way message.
 *
 * <p>Each method throws an {@link IllegalArgumentException} if the class is not an operation of the
 * right kind, or already has a handler.
 *
 * @param <C> the protocol of the service
 * @see ServiceClients#handlers
 */
public final class ServiceHandlers<C> {

  private final ServiceContract<C> contract;
  private final HandledOperations<C> operations;
  private final ServiceClients clients;
  private final Map<Operation<C>, Consumer<C>> handlers = new HashMap<>();

  ServiceHandlers(ServiceContract<C> contract, ServiceClients clients) {
    this.contract = requireNonNull(contract, "contract");
    this.operations = new HandledOperations<>(contract);
    this.clients = clients;
  }

  /**
   * Adds a function that returns the reply, which may be a {@code Source}.
   *
   * @param replyTo the accessor of the message's reply reference, which determines the reply type
   */
  public <M extends C, R> ServiceHandlers<C> on(
      Class<M> type,
      Function<M, ActorRef<R>> replyTo,
      Function2<M, ServiceClients, ? extends R> handler) {
    return onAsync(type, replyTo, staged(handler));
  }

  /** Adds a function that returns a stage of the reply. */
  public <M extends C, R> ServiceHandlers<C> onAsync(
      Class<M> type,
      Function<M, ActorRef<R>> replyTo,
      Function2<M, ServiceClients, ? extends CompletionStage<? extends R>> handler) {
    return this.<M, R, R>addReplying(type, replyTo, handler, MeshReplies::reply);
  }

  /** Adds a function that returns the value of a successful {@link StatusReply}. */
  public <M extends C, R> ServiceHandlers<C> onStatus(
      Class<M> type,
      Function<M, ActorRef<StatusReply<R>>> replyTo,
      Function2<M, ServiceClients, ? extends R> handler) {
    return onStatusAsync(type, replyTo, staged(handler));
  }

  /** Adds a function that returns a stage of the value of a successful {@link StatusReply}. */
  public <M extends C, R> ServiceHandlers<C> onStatusAsync(
      Class<M> type,
      Function<M, ActorRef<StatusReply<R>>> replyTo,
      Function2<M, ServiceClients, ? extends CompletionStage<? extends R>> handler) {
    return this.<M, StatusReply<R>, R>addReplying(
        type, replyTo, handler, MeshReplies::replyWithStatus);
  }

  /** Adds a function for a one-way message. The node logs its exceptions. */
  public <M extends C> ServiceHandlers<C> onOneWay(
      Class<M> type, Procedure2<M, ServiceClients> handler) {
    requireNonNull(handler, "handler");
    return onOneWayAsync(
        type,
        (message, bound) -> {
          handler.apply(message, bound);
          return completedFuture(Done.getInstance());
        });
  }

  /**
   * Adds a function for a one-way message whose work ends with the returned stage. Until then, the
   * message counts as in flight, and a drain waits for it.
   */
  public <M extends C> ServiceHandlers<C> onOneWayAsync(
      Class<M> type, Function2<M, ServiceClients, ? extends CompletionStage<?>> handler) {
    requireNonNull(handler, "handler");
    Operation<C> operation = operations.add(type, true);
    String target = contract.name() + "/" + operation.name();
    handlers.put(
        operation, message -> FunctionCalls.consume(target, type.cast(message), clients, handler));
    return this;
  }

  /**
   * Returns the behavior, which Pekko's test kits can run too. Return it from the service's factory
   * without an interceptor such as {@code Behaviors.supervise}, which would make it an ordinary
   * actor.
   *
   * @throws IllegalStateException if an operation of the contract has no handler
   */
  public Behavior<C> build() {
    operations.requireComplete();
    return new FunctionBehavior<>(handlers);
  }

  private <M extends C, T, R> ServiceHandlers<C> addReplying(
      Class<M> type,
      Function<M, ActorRef<T>> replyTo,
      Function2<M, ServiceClients, ? extends CompletionStage<? extends R>> handler,
      BiConsumer<ActorRef<T>, CompletionStage<? extends R>> reply) {
    requireNonNull(replyTo, "replyTo");
    requireNonNull(handler, "handler");
    handlers.put(
        operations.add(type, false),
        message -> {
          M request = type.cast(message);
          ActorRef<T> recipient = replyTo.apply(request);
          reply.accept(
              recipient,
              FunctionCalls.<R>invoke(() -> handler.apply(request, clients.onBehalfOf(recipient))));
        });
    return this;
  }

  private static <M, R> Function2<M, ServiceClients, CompletionStage<R>> staged(
      Function2<M, ServiceClients, ? extends R> handler) {
    requireNonNull(handler, "handler");
    return (message, bound) -> completedFuture(handler.apply(message, bound));
  }
}
