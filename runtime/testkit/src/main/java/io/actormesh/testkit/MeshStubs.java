package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.client.CallStubs;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Service clients, futures and failures for tests without a mesh.
 *
 * <pre>{@code
 * TestProbe<Prices.Command> prices = testKit.createTestProbe();
 * var checkout = testKit.spawn(Checkout.create(MeshStubs.client(Prices.CONTRACT, prices.ref())));
 * }</pre>
 *
 * <p>A stubbed client validates messages, applies deadlines and converts replies and errors like
 * the client of a node. It does not serialize, limit, retry or deduplicate calls. It delivers each
 * message on the calling thread and completes the future on the replying thread, so it also works
 * with Pekko's synchronous {@code BehaviorTestKit}. It is thread-safe and needs no cleanup. It
 * accepts the reference of a probe as a request, and rejects unbound calls.
 *
 * @see MeshCluster#stub(ServiceContract)
 */
public final class MeshStubs {

  private MeshStubs() {}

  /**
   * Returns a client that sends each message to an actor, a {@code TestProbe} or a {@code
   * TestInbox}. A message to the reply reference completes the call.
   */
  public static <C> ServiceClient<C> client(ServiceContract<C> contract, ActorRef<C> target) {
    requireNonNull(target, "target");
    return StandaloneClients.create(contract, delivery -> delivery.forwardTo(target));
  }

  /**
   * Returns a client that passes each message to a function, which replies through the message's
   * reply reference and can read {@code MeshRequest.of(replyTo).context()}. If the function throws
   * a {@link MeshFailure}, the call fails with the same code. Any other exception fails a request
   * with {@code MESH-SERVICE-FAILED}, unless it is an error that the contract declares.
   */
  public static <C> ServiceClient<C> client(ServiceContract<C> contract, Consumer<C> handler) {
    requireNonNull(handler, "handler");
    return StandaloneClients.create(contract, delivery -> delivery.handleWith(handler));
  }

  /**
   * Returns a client like {@link #client(ServiceContract, Consumer)}, whose function also receives
   * the key of {@link ServiceClient#forKey}. A call without a key fails with {@code
   * MESH-BAD-REQUEST}.
   */
  public static <C> ServiceClient<C> keyedClient(
      ServiceContract<C> contract, BiConsumer<String, C> handler) {
    requireNonNull(handler, "handler");
    return StandaloneClients.create(
        contract,
        delivery ->
            delivery
                .call()
                .requireKey()
                .ifPresent(key -> delivery.handleWith(message -> handler.accept(key, message))));
  }

  /**
   * Returns the given service clients as one object, for an actor that takes a {@link
   * ServiceClients}. The result provides no external services, views or entities.
   */
  public static ServiceClients clients(ServiceClient<?>... clients) {
    return new StubbedClients(List.of(clients));
  }

  /** Returns a future that has completed with a reply, for a mock of {@link ServiceClient}. */
  public static <T> MeshFuture<T> completedFuture(T reply) {
    MeshFuture<T> future = CallStubs.newFuture();
    future.complete(requireNonNull(reply, "reply"));
    return future;
  }

  /** Returns a future that has failed, for a mock of {@link ServiceClient}. */
  public static <T> MeshFuture<T> failedFuture(Throwable failure) {
    MeshFuture<T> future = CallStubs.newFuture();
    future.completeExceptionally(requireNonNull(failure, "failure"));
    return future;
  }

  /**
   * Returns a failure with the given code, of the subclass that a real call would fail with. A stub
   * can throw it, or pass it to {@code MeshReplies.fail}.
   */
  public static MeshFailure failure(FailureCode code) {
    return MeshFailure.of(FailureDetail.of(code, "stub", "", code.meaning()));
  }
}
