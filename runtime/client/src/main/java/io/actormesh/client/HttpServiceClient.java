package io.actormesh.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function2;
import org.apache.pekko.japi.function.Function3;
import org.apache.pekko.japi.function.Function4;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * A client that calls a service through its default routes, {@code POST /{service}/{operation}}. It
 * is immutable and thread-safe.
 *
 * <p>Each future completes with a reply or with a {@link MeshFailure} by the call's deadline.
 * Canceling it aborts the request, whose outcome is then unknown. Until the deadline, a call that
 * fails temporarily is retried if it has not started, or if its operation is idempotent or takes an
 * idempotency key. {@link MeshFailure#started()} covers all attempts.
 *
 * <p>The client generates an idempotency key for each call to an operation that is declared with
 * {@code deduplicated} or {@code forwardIdempotencyKey()}, unless it has {@code
 * requireIdempotencyKey()}. A {@code DurableEntity} honors an explicit key without a declaration.
 *
 * <p>If an ingress does not answer a repeatable call within its share of the deadline, at most 10
 * seconds, the client also sends the call to the next URL. Any other call that has been sent waits
 * until its deadline, and only later calls use the next URL. A URL that answers with neither a
 * reply nor a problem document moves to the end of the list. After a redirect, a 404, a 407 or a
 * web page, the call continues at the other URLs if it may be retried. It fails immediately once
 * every URL has presented an invalid certificate.
 *
 * <p>An invalid argument causes a synchronous {@link IllegalArgumentException}. The methods that
 * send a message also throw an {@link IllegalArgumentException} if its operation is internal, or
 * has a streamed argument, a file or an actor reference other than the reply ref.
 *
 * @param <C> the protocol of the service
 */
public final class HttpServiceClient<C> {

  private final Transport transport;
  private final ServiceContract<C> contract;
  private final Map<String, String> headers;
  private final @Nullable Duration deadline;
  private final @Nullable String keySegment;
  private final @Nullable String idempotencyKey;

  HttpServiceClient(
      Transport transport,
      ServiceContract<C> contract,
      Map<String, String> headers,
      @Nullable Duration deadline,
      @Nullable String keySegment,
      @Nullable String idempotencyKey) {
    this.transport = transport;
    this.contract = contract;
    this.headers = headers;
    this.deadline = deadline;
    this.keySegment = keySegment;
    this.idempotencyKey = idempotencyKey;
  }

  /**
   * Sends a request and returns a future for the reply. A streamed reply can be run once, or passed
   * to {@link MeshClient#toStream}.
   *
   * @param message a function that creates the message from a placeholder for the reply ref
   */
  @SuppressWarnings("unchecked") // The contract has verified the reply type.
  public <R> CompletableFuture<R> ask(Function<ActorRef<R>, ? extends C> message) {
    return (CompletableFuture<R>)
        send(message.apply((ActorRef<R>) PlaceholderRef.INSTANCE), false, true);
  }

  /**
   * Sends a request that a constructor creates from a value, as in {@code ask(Greet::new, "Ann")}.
   */
  public <A, R> CompletableFuture<R> ask(Function2<A, ActorRef<R>, ? extends C> message, A first) {
    return this.<R>ask(replyTo -> create(() -> message.apply(first, replyTo)));
  }

  /** Sends a request with two values; see {@link #ask(Function2, Object)}. */
  public <A, B, R> CompletableFuture<R> ask(
      Function3<A, B, ActorRef<R>, ? extends C> message, A first, B second) {
    return this.<R>ask(replyTo -> create(() -> message.apply(first, second, replyTo)));
  }

  /** Sends a request with three values; see {@link #ask(Function2, Object)}. */
  public <A, B, D, R> CompletableFuture<R> ask(
      Function4<A, B, D, ActorRef<R>, ? extends C> message, A first, B second, D third) {
    return this.<R>ask(replyTo -> create(() -> message.apply(first, second, third, replyTo)));
  }

  /**
   * Sends a request whose reply is a {@link StatusReply}, and unwraps the reply. An error fails the
   * future with {@link Rejected}. Its cause is the service's exception if the contract declares it
   * and the ingress gives it a status.
   */
  @SuppressWarnings("unchecked") // The contract has verified the reply type.
  public <R> CompletableFuture<R> askWithStatus(
      Function<ActorRef<StatusReply<R>>, ? extends C> message) {
    return (CompletableFuture<R>)
        send(message.apply((ActorRef<StatusReply<R>>) PlaceholderRef.INSTANCE), false, false);
  }

  /**
   * Sends a request that a constructor creates from a value, as in {@code askWithStatus(Greet::new,
   * "Ann")}.
   */
  public <A, R> CompletableFuture<R> askWithStatus(
      Function2<A, ActorRef<StatusReply<R>>, ? extends C> message, A first) {
    return this.<R>askWithStatus(replyTo -> create(() -> message.apply(first, replyTo)));
  }

  /** Sends a request with two values; see {@link #askWithStatus(Function2, Object)}. */
  public <A, B, R> CompletableFuture<R> askWithStatus(
      Function3<A, B, ActorRef<StatusReply<R>>, ? extends C> message, A first, B second) {
    return this.<R>askWithStatus(replyTo -> create(() -> message.apply(first, second, replyTo)));
  }

  /** Sends a request with three values; see {@link #askWithStatus(Function2, Object)}. */
  public <A, B, D, R> CompletableFuture<R> askWithStatus(
      Function4<A, B, D, ActorRef<StatusReply<R>>, ? extends C> message,
      A first,
      B second,
      D third) {
    return this.<R>askWithStatus(
        replyTo -> create(() -> message.apply(first, second, third, replyTo)));
  }

  /**
   * Sends a one-way message. The future completes when a persistent service has committed its
   * events, or when any other service has accepted it.
   */
  @SuppressWarnings("unchecked") // A one-way call completes with Done.
  public CompletableFuture<Done> tell(C message) {
    return (CompletableFuture<Done>) send(message, true, false);
  }

  /**
   * Returns a client whose calls have the given deadline, which covers all attempts and ends when a
   * streamed reply starts. The default is the operation's deadline in the contract, or 10 seconds.
   */
  public HttpServiceClient<C> withDeadline(Duration deadline) {
    return new HttpServiceClient<>(
        transport,
        contract,
        headers,
        RequestArguments.deadline(deadline),
        keySegment,
        idempotencyKey);
  }

  /**
   * Returns a client whose calls have the given idempotency key instead of a generated one, which
   * protects only the attempts of one call to a declared operation. A call with a key is retried
   * even if it may have started, and fails with {@code MESH-BAD-REQUEST} if its service cannot
   * honor the key.
   *
   * @param key 1 to 255 printable ASCII characters, such as a UUID
   */
  public HttpServiceClient<C> withIdempotencyKey(String key) {
    return new HttpServiceClient<>(
        transport,
        contract,
        headers,
        deadline,
        keySegment,
        IdempotencyKeys.require(requireNonNull(key, "key")));
  }

  /**
   * Returns a client whose calls have the given HTTP header. {@code Authorization} replaces the
   * supplied token, and {@code traceparent} replaces the current OpenTelemetry context.
   *
   * @throws IllegalArgumentException if the header is invalid, or if the client sets it itself
   */
  public HttpServiceClient<C> withHeader(String name, String value) {
    return new HttpServiceClient<>(
        transport,
        contract,
        RequestHeaders.with(headers, name, value),
        deadline,
        keySegment,
        idempotencyKey);
  }

  /**
   * Returns a client for an entity of a service whose messages do not contain the key. Its calls
   * use {@code POST /{service}/{key}/{operation}}, which the server must declare with {@code
   * entityKey("key")} and without options that change the request or the reply.
   */
  public HttpServiceClient<C> forKey(String key) {
    return new HttpServiceClient<>(
        transport,
        contract,
        headers,
        deadline,
        RequestArguments.segment("key", key),
        idempotencyKey);
  }

  /** Returns the contract of the target service. */
  public ServiceContract<C> contract() {
    return contract;
  }

  private CompletableFuture<?> send(C message, boolean oneWay, boolean keepsStatus) {
    Operation<C> operation = contract.operationOf(message);
    checkCallable(operation, oneWay);
    var replies = new Replies(contract.name(), operation, transport.json, null);
    byte[] body;
    try {
      body = transport.json.writeMessage(operation, message);
    } catch (CodecException e) {
      return CompletableFuture.failedFuture(replies.notSerializable(e));
    }
    String entity = keySegment == null ? "" : keySegment + "/";
    var request =
        new HttpCall.Request(
            "POST",
            "/" + contract.name() + "/" + entity + operation.name(),
            RequestHeaders.forCall(headers, operation, idempotencyKey),
            body,
            deadline != null
                ? deadline
                : operation.deadline().orElse(RequestArguments.DEFAULT_DEADLINE),
            keepsStatus && operation.replyKind() == ReplyKind.STATUS);
    return new HttpCall(transport, request, replies).start();
  }

  private static void checkCallable(Operation<?> operation, boolean oneWay) {
    String name = "operation: " + operation.name();
    if (operation.oneWay() != oneWay) {
      throw new IllegalArgumentException(
          name
              + (oneWay
                  ? " has a reply (use ask instead of tell)"
                  : " is one-way (use tell instead of ask)"));
    }
    if (!operation.hasDefaultRoute()) {
      throw new IllegalArgumentException(
          name
              + " is internal or contains an actor reference, so only a node of the mesh can call it");
    }
    if (operation.streamsArgument() || operation.takesFiles()) {
      throw new IllegalArgumentException(
          name
              + " has a streamed argument or a FormFile, which MeshClient does not support. Upload it with an HTTP client, or add an operation that takes a list or a byte[]");
    }
  }

  private static <M> M create(Callable<M> constructor) {
    try {
      return constructor.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException("Failed to create the message: " + e, e);
    }
  }
}
