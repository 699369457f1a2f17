package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.CallReport;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.link.OperationKey;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * An authorized request to an {@link AttachedRoute}. Not thread-safe: a route whose callbacks can
 * race runs them on the event loop of the {@link #client}.
 */
public final class AttachedRequest {

  private static final Duration MAX_UPLOAD_TIME = Duration.ofDays(1);

  public final RequestExchange exchange;

  private final IngressContext context;
  private final AttachedRoute route;
  private final @Nullable Duration timeout;
  private final @Nullable Priority priority;

  /**
   * Parses the call headers, and applies the limits that depend on the route.
   *
   * @throws InvalidRequestException if the request is rejected
   */
  AttachedRequest(IngressContext context, RequestExchange exchange, AttachedRoute route) {
    this.context = context;
    this.exchange = exchange;
    this.route = route;
    this.timeout = context.headerParser.timeout(exchange);
    this.priority = context.headerParser.priority(exchange.head.priority());
    String service = route.service();
    CallGateway gateway = route.gateway(context.wiring().gateway());
    if (!service.isEmpty()) {
      ClientByteLimit.check(exchange, service, priority, gateway);
    }
    if (context.reserve.isInUse(exchange)) {
      context.reserve.rejectIfSheddable(
          service.isEmpty()
              ? priority
              : gateway.priority(service, route.operation(), options(null)));
    }
  }

  public HttpRequest http() {
    return exchange.request;
  }

  /** Returns the client, which gives access to its event loop, the body and cancellation. */
  public RequestClient client() {
    return exchange.client();
  }

  /** Returns the client's IP address, taking trusted proxies into account. */
  public Optional<InetAddress> clientAddress() {
    return exchange.clientAddress();
  }

  /** Returns the arrival time of the request headers. */
  public long startedNanos() {
    return exchange.startedNanos;
  }

  /**
   * Returns the client's {@code grpc-timeout} or {@code Mesh-Deadline}, relative to the arrival of
   * the request, or null if it set none. A gRPC timeout may exceed {@code max-deadline}.
   */
  public @Nullable Duration timeout() {
    return timeout;
  }

  /** Returns the priority that the client requested, or null if it may not or did not set one. */
  public @Nullable Priority priority() {
    return priority;
  }

  /**
   * Attributes the request to a call from another cluster, in limits, the access log and spans.
   *
   * @throws InvalidRequestException if the operation has reached its share of the concurrency limit
   */
  public void setRemoteCall(String cluster, OperationKey key, @Nullable String identity) {
    exchange.cluster = cluster;
    exchange.route = new RemoteCallRoute(route, key);
    exchange.identity = identity;
    if (exchange.permit != null) {
      releasePermit();
      acquirePermit();
    }
  }

  /** Sets the entity key of the call. */
  public void setEntityKey(String key) {
    exchange.entityKey = key;
  }

  /**
   * Applies the request's idempotency key, if any, to the call of an operation.
   *
   * @throws InvalidRequestException if the key is invalid
   */
  public void readIdempotencyKey() {
    IdempotencyKeyHeader.apply(exchange);
  }

  /**
   * Returns the options for calling the route's service. They contain the client's identity,
   * priority, trace, baggage and session, and its remaining time up to {@link #maxReplyTime}.
   *
   * @throws io.actormesh.runtime.failure.DeadlineExceeded if the client's deadline has expired
   */
  public CallOptions callOptions() {
    IngressWiring wiring = context.wiring();
    if (exchange.session == null) {
      exchange.session = HttpSession.of(http(), route.session(wiring), wiring.random());
    }
    Duration left = exchange.remainingTime(timeout, wiring.ticker().nowNanos());
    Duration max = context.settings().requests().maxDeadline();
    return options(
        left == null || left.compareTo(max) <= 0
            ? left
            : Collections.min(List.of(left, maxReplyTime())));
  }

  /**
   * Returns how long the service may take to reply. A client's deadline can extend the policy's up
   * to {@code max-deadline}, but that limit never shortens the policy's.
   */
  public Duration maxReplyTime() {
    Duration policy =
        route.gateway(context.wiring().gateway()).deadline(route.service(), route.operation());
    return timeout == null
        ? policy
        : Collections.max(List.of(policy, context.settings().requests().maxDeadline()));
  }

  /**
   * Calls a service on behalf of the client, with the {@link #callOptions}. An upload has only the
   * client's deadline, so the route must end it if it makes no progress for {@link #maxReplyTime}.
   */
  public <C> CompletionStage<Object> call(
      ServiceContract<C> contract, Operation<C> operation, C message) {
    boolean upload = operation.streamsArgument() && !operation.streamsReply();
    CallOptions options = upload ? callOptions().withDeadline(uploadDeadline()) : callOptions();
    return context.call(exchange, null, contract, operation, message, options);
  }

  private Duration uploadDeadline() {
    Duration left = exchange.remainingTime(timeout, context.wiring().ticker().nowNanos());
    return left == null || left.compareTo(MAX_UPLOAD_TIME) > 0 ? MAX_UPLOAD_TIME : left;
  }

  private CallOptions options(@Nullable Duration deadline) {
    return exchange.callOptions(
        deadline, priority, context.caller, context.wiring().baggage().get());
  }

  /**
   * Charges the request's body to the memory budget until the request or its stream ends. Replaces
   * the previous charge.
   *
   * @throws InvalidRequestException if the budget is exhausted
   */
  public void reserveBodyMemory(long bytes) {
    if (bytes > RequestBody.UNCOUNTED_BYTES || exchange.bodyMemory != null) {
      BodyReservation memory = context.bodies.reservation(exchange);
      if (!memory.tryResize(bytes)) {
        throw new InvalidRequestException(memory.exhausted());
      }
    }
  }

  /**
   * Charges a decoded message of the given heap size like {@link #reserveBodyMemory}, and also to
   * the memory budget of a service in this process.
   */
  public void reserveMessageMemory(long bytes) {
    reserveBodyMemory(bytes);
    if (bytes > RequestBody.UNCOUNTED_BYTES) {
      exchange.messageBytes = (int) Math.min(bytes, Integer.MAX_VALUE);
    }
  }

  /** Records the size of the complete body in the access log and the client's byte rate limit. */
  public void onBodyRead(int bytes) {
    exchange.recordBytes(bytes);
    if (exchange.record != null) {
      exchange.record.onBodyRead(bytes, context.wiring().ticker().nowNanos() - startedNanos());
    }
  }

  /** Releases the concurrency permit, so that a slow upload does not block other requests. */
  public void releasePermit() {
    context.completion.release(exchange);
  }

  /**
   * Acquires the concurrency permit again after {@link #releasePermit}.
   *
   * @throws InvalidRequestException if the concurrency limit has been reached
   */
  public void acquirePermit() {
    if (exchange.permit == null) {
      context.completion.acquire(exchange);
    }
  }

  /**
   * Opens a stream, which counts against {@code stream.max-open}, is aborted by a drain, and delays
   * the access log entry until the route ends it. Must be called before {@link #respond}.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public OpenStream openStream() {
    return context.streams.open(exchange);
  }

  /**
   * Checks before a request runs that its response could be streamed.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public void checkStreamLimit() {
    context.streams.release(context.streams.acquire(exchange));
  }

  /**
   * Opens a stream like {@link #openStream}, which a drain treats as an ordinary request; see
   * {@link OpenStreams#openFinite}.
   */
  public OpenStream openFiniteStream(boolean mayReject) {
    return context.streams.openFinite(exchange, mayReject);
  }

  /**
   * Completes the request: records it, releases its permit, and returns the response with the
   * ingress's headers. A trailers-only gRPC response is recorded with its {@code grpc-status}.
   */
  public HttpResponse respond(HttpResponse response) {
    exchange.responseFactory = HttpResponse.class::cast;
    return context.completion.finish(exchange, response, null);
  }

  /** Completes the request with a problem document or, for a gRPC request, with a status. */
  public HttpResponse fail(Throwable failure) {
    return context.completion.finish(exchange, null, requireNonNull(failure));
  }

  /**
   * Records a failure that occurs after the response has started, and returns its problem. Must be
   * called before the stream is ended.
   */
  public ProblemDetails failStream(Throwable failure) {
    return context.completion.problem(exchange, failure);
  }

  /**
   * Records the status in the trailers of a gRPC response. Must be called before {@link #respond}
   * or, for a stream, before the stream is ended.
   */
  public void recordGrpcStatus(GrpcStatus status) {
    exchange.grpcStatus = status;
  }

  /**
   * Reads the whole body within the ingress's size limit, body timeout and memory budget.
   *
   * @throws InvalidRequestException if the declared length exceeds the limit or the budget
   */
  public CompletionStage<byte[]> readBody() {
    int limit = context.settings().requests().maxBody();
    if (http().entity().getContentLengthOption().orElse(0) > limit) {
      throw new InvalidRequestException(RequestBody.tooLarge(limit));
    }
    return context
        .bodies
        .readFully(exchange)
        .thenApply(
            body -> {
              onBodyRead(body.length);
              return body;
            });
  }

  /** Returns the report in which a call records its attempts for the access log, or null. */
  public @Nullable CallReport report() {
    return exchange.record == null ? null : exchange.record.report;
  }
}
