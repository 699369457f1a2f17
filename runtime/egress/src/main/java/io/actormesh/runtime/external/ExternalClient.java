package io.actormesh.runtime.external;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.DisabledClients;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.client.StepLimit;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.external.call.ExternalFailures;
import io.actormesh.runtime.external.call.ExternalRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for a service outside the mesh. It finds the service through Consul, DNS or
 * another discovery method, applies the policy {@code actormesh.services.<name>}, inherits the
 * deadline of the call being served, and reports errors as mesh failures. Thread-safe.
 *
 * <pre>{@code
 * ExternalClient billing = clients.onBehalfOf(replyTo).external("billing");
 * billing.send("/invoices/7", HttpRequest.Builder::GET).thenApply(ExternalReply::text);
 * }</pre>
 *
 * <p>Any HTTP response completes the future normally, regardless of its status code. Otherwise the
 * future fails with one of these exceptions:
 *
 * <ul>
 *   <li>{@link io.actormesh.runtime.failure.NoRoute} if no address is known or no connection can be
 *       established. The request was not sent.
 *   <li>{@link io.actormesh.runtime.failure.EndpointLost} if the connection was lost. The service
 *       may have processed the request.
 *   <li>{@link io.actormesh.runtime.failure.DeadlineExceeded} if the deadline expired.
 *   <li>{@link io.actormesh.runtime.failure.Overloaded} if this node has too many calls to the
 *       service in flight, or if the service is rejecting most calls.
 *   <li>{@link io.actormesh.runtime.failure.TooLarge} if the response body exceeds the size limit.
 *   <li>Another {@link MeshFailure} if an access rule, a limit or an injected fault of the policy
 *       rejects the call.
 * </ul>
 *
 * <p>While the service is overloaded, the client rejects only calls whose own method and path have
 * timed out or been rejected three times in their last eight calls. Path segments with digits count
 * as IDs, so {@code /orders/17/charge} and {@code /orders/18/charge} are one path. While more than
 * 256 paths fail, a path counts as failing until it has succeeded.
 *
 * <p>A failed request is retried on another address if it was not sent, or if its method is
 * idempotent (GET, HEAD, OPTIONS, TRACE, PUT or DELETE). Canceling the future aborts the request.
 */
public final class ExternalClient {

  private final ExternalSettings settings;
  private final ExternalCalls calls;
  private final @Nullable String owner;
  private final RequestBinding binding;
  private final boolean disabled;
  private final DeliveryStep step;
  private final Executor callbacks;
  private final ActorSystem<?> system;

  ExternalClient(
      ExternalSettings settings,
      ExternalCalls calls,
      @Nullable String owner,
      Executor callbacks,
      ActorSystem<?> system) {
    this(
        settings,
        calls,
        owner,
        RequestBinding.INTERNAL,
        false,
        DeliveryStep.UNNAMED,
        callbacks,
        system);
  }

  private ExternalClient(
      ExternalSettings settings,
      ExternalCalls calls,
      @Nullable String owner,
      RequestBinding binding,
      boolean disabled,
      DeliveryStep step,
      Executor callbacks,
      ActorSystem<?> system) {
    this.binding = binding;
    this.disabled = disabled;
    this.step = step;
    this.system = system;
    this.settings = settings;
    this.calls = calls;
    this.owner = owner;
    this.callbacks = callbacks;
  }

  /** Returns the name under which the service is configured on this node. */
  public String service() {
    return settings.service();
  }

  /**
   * Returns a client whose request is the named step of an event handler. A redelivery receives the
   * stored response. Only a 2xx, 303 or 304 response completes the future normally.
   *
   * <p>Most 4xx responses fail the future with {@link io.actormesh.runtime.failure.Rejected}. After
   * any other failure, a redelivery sends the request again. That includes 408, 425 and 429, a 4xx
   * response that an earlier attempt may have caused, 401 and 407.
   *
   * <p>Within one delivery, two requests are the same if their path, query, body and headers are.
   * The HTTP method counts as the operation, so each method has its own steps. Headers that a retry
   * may renew are not compared: credentials such as {@code Authorization}, {@code Cookie} and
   * {@code X-Auth-Token}, signatures, nonces, trace headers, request IDs, and timestamps such as
   * {@code Date} and {@code X-Timestamp}.
   *
   * <p>If a response has {@code Retry-After}, in seconds or as a date, or gRPC's {@code
   * grpc-retry-pushback-ms}, the step is not attempted again before that time, for at most 7 days.
   * The time is stored, so it outlasts a restart. An earlier call of the step fails with {@code
   * MESH-OVERLOADED} and does not count toward its limit. {@code meshctl consumers reevaluate} ends
   * the wait.
   *
   * <p>After an attempt that may have taken effect, {@code PUT} and {@code DELETE} count as
   * idempotent only if the service's policy declares them so, because a repeated {@code DELETE}
   * receives 404. The statuses 411, 414, 415 and 431 reject the form of a request, which no earlier
   * attempt can have changed, so they are always rejections for a step without a limit. Other
   * statuses can follow from the first attempt: a repeated charge may receive 402 because the first
   * one has used up the balance, or 400 because the payment is already captured.
   *
   * @see io.actormesh.runtime.client.ServiceClient#step(String)
   */
  public ExternalClient step(String name) {
    return with(DeliveryStep.named(name, null));
  }

  /**
   * Returns a client whose request is a {@linkplain #step(String) step} that is abandoned at a
   * limit.
   */
  public ExternalClient step(String name, StepLimit limit) {
    return with(DeliveryStep.named(name, requireNonNull(limit, "limit")));
  }

  private ExternalClient with(DeliveryStep named) {
    return new ExternalClient(settings, calls, owner, binding, disabled, named, callbacks, system);
  }

  /**
   * Sends a request with the configured deadline, or with the deadline of the call being served if
   * that is earlier.
   *
   * @param path the request path, including the query if any; must start with {@code /}
   * @param request sets the method, body and headers. It is invoked once per attempt, and the URI
   *     is set afterward
   */
  public CompletableFuture<ExternalReply> send(
      String path, UnaryOperator<HttpRequest.Builder> request) {
    return start(path, request, CallOptions.DEFAULT);
  }

  /**
   * Sends a request with the given deadline, or with the deadline of the call being served if that
   * is earlier.
   */
  public CompletableFuture<ExternalReply> send(
      String path, UnaryOperator<HttpRequest.Builder> request, Duration deadline) {
    return start(path, request, CallOptions.of(deadline, null, null, Baggage.EMPTY));
  }

  /**
   * Sends a request of another protocol, such as gRPC; see {@link ExternalCalls#send}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CompletableFuture<UpstreamResponse> exchange(
      ExternalRequest request, CallOptions options) {
    if (disabled) {
      return DisabledClients.failedCall();
    }
    return calls.send(request, options, owner, binding, step);
  }

  /**
   * Returns a client that finds the parent of its requests in the given way.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ExternalClient withBinding(RequestBinding newBinding) {
    return new ExternalClient(
        settings, calls, owner, newBinding, disabled, step, callbacks, system);
  }

  /**
   * Returns a client whose requests fail without being sent.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ExternalClient disabled() {
    return new ExternalClient(settings, calls, owner, binding, true, step, callbacks, system);
  }

  /**
   * Returns the maximum size of a response in bytes.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public long maxReply() {
    return settings.maxReply();
  }

  /**
   * Returns the actor system that runs request streams.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ActorSystem<?> system() {
    return system;
  }

  private CompletableFuture<ExternalReply> start(
      String path, UnaryOperator<HttpRequest.Builder> customize, CallOptions options) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException(
          "path: '" + path + "' (expected: a path that starts with /)");
    }
    ExternalRequest request;
    try {
      request =
          new JdkRequests(path, customize, settings.maxReply(), callbacks, step.limit() == null)
              .create();
    } catch (RuntimeException e) {
      String message = "Failed to build the HTTP request: " + e + ".";
      return CompletableFuture.failedFuture(
          MeshFailure.of(FailureDetail.of(FailureCode.NOT_SERIALIZABLE, service(), path, message))
              .withAdvice(ExternalFailures.INVALID_REQUEST_ADVICE, null));
    }
    CompletableFuture<UpstreamResponse> exchange = exchange(request, options);
    CompletableFuture<ExternalReply> reply = DeliveryStep.futureFor(exchange);
    var unused =
        exchange.whenComplete(
            (response, failure) -> {
              if (response == null) {
                reply.completeExceptionally(withPath(failure, path));
              } else {
                reply.complete(
                    new ExternalReply(
                        response.status(), response.headers(), response.body().toArray()));
              }
            });
    // The caller may cancel the future, or complete it with a timeout of its own.
    var unusedAbort = reply.whenComplete((result, failure) -> exchange.cancel(true));
    return reply;
  }

  /** Returns a copy of a failure whose operation is the request path instead of the method. */
  private static Throwable withPath(Throwable failure, String path) {
    if (!(failure instanceof MeshFailure original)) {
      return failure;
    }
    FailureDetail detail = original.detail();
    FailureDetail renamed =
        new FailureDetail(
            detail.code(),
            detail.service(),
            path,
            detail.message(),
            detail.attempts(),
            detail.started(),
            detail.retryAfterOrNull(),
            detail.decisionOrNull(),
            detail.limitOrNull());
    return original instanceof DeadlineExceeded expired
        ? new DeadlineExceeded(renamed, expired.phase())
        : MeshFailure.of(renamed).withAdvice(original.advice(), original.getCause());
  }

  /**
   * Returns whether the application has set a deadline for an operation.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean hasConfiguredDeadline(String operation) {
    return calls.configuredDeadline(operation).isPresent();
  }
}
