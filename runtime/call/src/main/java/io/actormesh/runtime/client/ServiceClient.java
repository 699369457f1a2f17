package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function2;
import org.apache.pekko.japi.function.Function3;
import org.apache.pekko.japi.function.Function4;
import org.apache.pekko.pattern.StatusReply;
import org.jetbrains.annotations.ApiStatus;

/**
 * A client for a service that may run on any node of the mesh. Clients are thread-safe and should
 * be reused. They can be used from actors and from plain Java code.
 *
 * <p>Every returned future completes with a reply or with a {@link
 * io.actormesh.runtime.failure.MeshFailure} no later than 20 ms after the call's deadline. Futures
 * complete on the mesh's executor. Canceling a future cancels the call.
 *
 * <p>Bind the client to the request for which it calls, with {@link #onBehalfOf} or {@link
 * #forRequest}, or to none with {@link #asService}. A call through an unbound client throws an
 * {@link IllegalStateException}, because its thread may be working for another request.
 *
 * @param <C> the protocol of the service
 */
public interface ServiceClient<C> {

  /**
   * Sends a request and returns a future for the reply.
   *
   * @param message a function that creates the message from a reply ref, such as {@code r -> new
   *     Greet("Ann", r)}. It runs once, on the calling thread. The ref is only a placeholder, so do
   *     not send messages to it
   * @throws IllegalArgumentException if the operation is one-way, or if the message contains a
   *     reply ref other than the placeholder
   */
  <R> MeshFuture<R> ask(Function<ActorRef<R>, ? extends C> message);

  /**
   * Sends a request that a constructor creates from a value and the reply ref, as in {@code
   * ask(Greet::new, "Ann")}. The compiler infers the reply type if the message has only one
   * constructor. It does not widen numbers, so write {@code 1L} for a {@code long}. For a message
   * with several constructors, write {@code client.<Reply>ask(replyTo -> ...)}.
   */
  default <A, R> MeshFuture<R> ask(Function2<A, ActorRef<R>, ? extends C> message, A first) {
    return this.<R>ask(replyTo -> MessageConstructors.invoke(() -> message.apply(first, replyTo)));
  }

  /** Sends a request with two values; see {@link #ask(Function2, Object)}. */
  default <A, B, R> MeshFuture<R> ask(
      Function3<A, B, ActorRef<R>, ? extends C> message, A first, B second) {
    return this.<R>ask(
        replyTo -> MessageConstructors.invoke(() -> message.apply(first, second, replyTo)));
  }

  /** Sends a request with three values; see {@link #ask(Function2, Object)}. */
  default <A, B, D, R> MeshFuture<R> ask(
      Function4<A, B, D, ActorRef<R>, ? extends C> message, A first, B second, D third) {
    return this.<R>ask(
        replyTo -> MessageConstructors.invoke(() -> message.apply(first, second, third, replyTo)));
  }

  /**
   * Sends a request whose reply is a {@link StatusReply} and unwraps the reply. The future
   * completes with the success value, or fails with a {@link io.actormesh.runtime.failure.Rejected}
   * that contains the service's error message.
   */
  <R> MeshFuture<R> askWithStatus(Function<ActorRef<StatusReply<R>>, ? extends C> message);

  /** Sends a request like {@link #ask(Function2, Object)}, and unwraps its {@link StatusReply}. */
  default <A, R> MeshFuture<R> askWithStatus(
      Function2<A, ActorRef<StatusReply<R>>, ? extends C> message, A first) {
    return this.<R>askWithStatus(
        replyTo -> MessageConstructors.invoke(() -> message.apply(first, replyTo)));
  }

  /** Sends a request with two values; see {@link #askWithStatus(Function2, Object)}. */
  default <A, B, R> MeshFuture<R> askWithStatus(
      Function3<A, B, ActorRef<StatusReply<R>>, ? extends C> message, A first, B second) {
    return this.<R>askWithStatus(
        replyTo -> MessageConstructors.invoke(() -> message.apply(first, second, replyTo)));
  }

  /** Sends a request with three values; see {@link #askWithStatus(Function2, Object)}. */
  default <A, B, D, R> MeshFuture<R> askWithStatus(
      Function4<A, B, D, ActorRef<StatusReply<R>>, ? extends C> message,
      A first,
      B second,
      D third) {
    return this.<R>askWithStatus(
        replyTo -> MessageConstructors.invoke(() -> message.apply(first, second, third, replyTo)));
  }

  /**
   * Sends a one-way message. If the service is persistent, or the call belongs to the delivery of
   * an event, the future completes after the handler has run and its events have committed. It
   * fails like a request otherwise. An actor must therefore not block on a message to itself.
   *
   * <p>For any other call, the future completes when the serving node has accepted the message into
   * its memory. That node never forwards the message, and still processes it while draining. The
   * caller is not notified if the node crashes, the actor fails or the drain times out.
   */
  MeshFuture<Done> tell(C message);

  /**
   * Calls an operation that is known only at run time, as the ingress does. The future completes
   * with the reply, or with {@code Done} for a one-way operation. A {@code StatusReply} is
   * unwrapped.
   *
   * @param message the message, whose reply ref is ignored and may be null
   * @hidden
   */
  @ApiStatus.Internal
  MeshFuture<Object> call(Operation<C> operation, C message, CallOptions options);

  /**
   * Explains where a call would currently be routed, and why. The call is not sent.
   *
   * @param message the message, whose reply ref is ignored and may be null
   */
  default CallExplanation explain(C message) {
    return explain(contract().operationOf(message), message, CallOptions.DEFAULT);
  }

  /**
   * Explains the routing of a {@link #call}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  CallExplanation explain(Operation<C> operation, C message, CallOptions options);

  /**
   * Returns a client whose calls go to the entity with the given key. A service that is hosted with
   * {@code Placement.keyed()} requires such a client, because its messages do not contain the key.
   * The returned client is cheap to create. Downstream calls do not inherit the key.
   *
   * <p>A call fails with {@code MESH-BAD-REQUEST} if the key is invalid, if the service is not
   * keyed, or if the service has a key field and the message contains a different key.
   *
   * @param key the entity key, which has 1 to 200 characters
   */
  default ServiceClient<C> forKey(String key) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement forKey");
  }

  /**
   * Returns a client whose calls have the given idempotency key. A repeated call with the same key
   * to the same operation and entity receives the first reply instead of running again. The
   * returned client is cheap to create. Downstream calls do not inherit the key.
   *
   * <p>A call fails with {@code MESH-BAD-REQUEST} unless its service is a {@code DurableEntity}, or
   * its operation is {@linkplain io.actormesh.runtime.contract.OperationBuilder#deduplicated
   * deduplicated} or idempotent, or forwards the key. It fails with {@code
   * MESH-IDEMPOTENCY-KEY-REUSED} if the key was used with a different message. Messages are
   * compared by value, across transports and including the components that are bound to headers.
   * The order of fields, map entries and set elements is irrelevant, and an absent component equals
   * an empty one.
   *
   * @param key 1 to 255 printable ASCII characters, such as a UUID
   * @throws IllegalArgumentException if the key is invalid
   */
  default ServiceClient<C> withIdempotencyKey(String key) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement withIdempotencyKey");
  }

  /**
   * Returns a client whose call is the named step of an event handler or a message handler. A step
   * takes effect once per event, operation and entity. Each redelivery receives the first outcome
   * of the step, even if the message, the order of the calls or the handler has changed.
   *
   * <p>If the target is a {@code DurableEntity} or a deduplicated operation, it stores the step
   * with its events. For any other target, the calling node stores the outcome in the database
   * after the call. Such a call is repeated if it fails, or if the node crashes before it has
   * stored the outcome. The deadline of the call does not limit that database access.
   *
   * @param name 1 to 255 characters, such as {@code refund}. The name {@code #n} stands for the
   *     n-th unnamed call to the operation and entity
   * @throws IllegalArgumentException if the name is invalid
   */
  default ServiceClient<C> step(String name) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement step");
  }

  /**
   * Returns a client whose call is a {@linkplain #step(String) step} that is abandoned at a limit.
   * From then on, every delivery of the event receives {@code MESH-STEP-ABANDONED}. Pass the call
   * to {@link StepOutcome#of}.
   *
   * @param name a name that no other call of the handler to this operation has, even for another
   *     entity
   */
  default ServiceClient<C> step(String name, StepLimit limit) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement step");
  }

  /**
   * Returns a client whose calls use the given deadline. If a parent call has an earlier deadline,
   * the earlier deadline applies.
   */
  ServiceClient<C> withDeadline(Duration deadline);

  /** Returns a client whose calls use the given priority. */
  ServiceClient<C> withPriority(Priority priority);

  /**
   * Returns a client that adds the given header to the baggage of its calls. Traffic rules, and
   * keys that are derived from a header, treat the entry like an HTTP header received by the
   * ingress. The entry propagates to all downstream calls.
   *
   * @throws IllegalArgumentException if the name or value is invalid, or if the number of headers
   *     exceeds the limit of {@link io.actormesh.runtime.call.Baggage}
   */
  ServiceClient<C> withHeader(String name, String value);

  /**
   * Returns a client with session affinity. Its calls go to the same instance as long as that
   * instance accepts them, even while the instance is draining or other instances are added or
   * removed. If the instance stops or rejects a call, the session is bound to another instance.
   * Traffic rules take precedence over session affinity.
   *
   * @param token a token returned by {@link #session()} on any node, or an empty string to start a
   *     new session
   */
  ServiceClient<C> inSession(String token);

  /**
   * Returns the current session token, or an empty string if this client has no session. Pass the
   * token to {@link #inSession} to resume the session.
   */
  String session();

  /**
   * Returns a client whose calls are made on behalf of the call to which {@code replyTo} belongs.
   * The calls inherit that call's context, and its deadline until the reply has been sent. If the
   * reference belongs to no call, as in a command from a timer, they are made {@linkplain
   * #asService as the service}. It is short for {@code forRequest(MeshRequest.of(replyTo))}.
   */
  ServiceClient<C> onBehalfOf(ActorRef<?> replyTo);

  /**
   * Returns a client whose calls are made for a request, on any thread. It is cheap to create.
   *
   * @throws IllegalArgumentException if this process has not received the request
   */
  default ServiceClient<C> forRequest(MeshRequest request) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement forRequest");
  }

  /**
   * Returns a client whose calls belong to no request, for use in a timer or a shared cache. They
   * have no identity or baggage, and their own deadline and priority. They continue the current
   * trace.
   */
  default ServiceClient<C> asService() {
    return forRequest(MeshRequest.none());
  }

  /**
   * Returns a client for work that must outlive the call being handled, such as canceling a
   * reservation. Its calls use the given deadline instead of inheriting the parent's deadline. They
   * still inherit the rest of the context.
   */
  ServiceClient<C> detached(Duration deadline);

  /**
   * Returns a client whose futures complete directly on the thread that receives the reply, which
   * saves a thread hand-off. That thread is usually an event loop, so callbacks must not block or
   * run for a long time. Otherwise they delay all other calls of the node.
   */
  default ServiceClient<C> inline() {
    return this;
  }

  /**
   * Returns an actor reference that sends its messages through this client, for code that uses
   * {@code tell}, {@code AskPattern} or {@code context.ask}. Each message has the request that a
   * call through this client would have.
   *
   * <p>The messages of one sender reach an entity or a singleton in order. They wait on this node
   * in a buffer of 10,000 messages per target, also while the target is overloaded or moving. A
   * stateless service is like a pool router: it has a buffer, but its instances run concurrently.
   *
   * <p>A node buffers 100,000 messages in total. The last 20,000 are reserved for targets with
   * fewer than 16 messages, so that stalled targets cannot fill the buffer. A rejected message
   * keeps its place, and the metrics count each rejection.
   *
   * <p>Up to 256 messages to a remote entity or singleton are in flight, and fewer if it is slow.
   * If its node crashes, they fail with {@code Started.MAYBE}. Only one message per round trip is
   * sent if its operation is idempotent or deduplicated, if it has a stream or less than 1.5 s
   * left, or if it goes to another cluster. An entity can defer at most {@code keyed.calls-per-key}
   * replies, and later messages wait until it sends one.
   *
   * <p>The reply to a request is sent to the reply ref in the message, and a rejection arrives as
   * {@code StatusReply.error}. A {@link io.actormesh.runtime.failure.MeshFailure} fails an ask
   * immediately, and reaches an actor as {@code StatusReply.error} if the operation replies with a
   * {@link StatusReply}. Any other failure, and any message that is not an operation, is counted,
   * and logged at most once per service in 10 s. The metrics count such a message as {@code
   * MESH-UNKNOWN-OPERATION} of the operation {@code none}. The timeout of an ask does not change
   * the call's deadline.
   *
   * <p>The reference terminates only with its node. It can be sent to other nodes, whose messages
   * then pass through this node. Two references are equal if they have the same node, calling
   * service, contract, bound user and request ID, key, deadline, priority, headers and session
   * token. None equals the service's own actor.
   */
  default ActorRef<C> ref() {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement ref");
  }

  /** Returns the contract of the target service. */
  ServiceContract<C> contract();
}
