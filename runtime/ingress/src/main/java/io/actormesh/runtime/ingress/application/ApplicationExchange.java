package io.actormesh.runtime.ingress.application;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.auth.AuthenticatedCaller;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.RequestScope;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RetainedBody;
import io.actormesh.runtime.tracing.MeshSpan;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The concurrency permit, memory and records of a request to a route of the application. The route,
 * its body stream and its timer run concurrently, so this class serializes their access to the
 * {@link RequestExchange}, which is not thread-safe.
 */
public final class ApplicationExchange {

  /** The attribute through which a route obtains its request as a value. */
  public static final AttributeKey<MeshRequest> REQUEST =
      AttributeKey.create("mesh-request", MeshRequest.class);

  /** The parts of the ingress that all requests share. */
  record Shared(
      IngressSettings settings,
      Ticker ticker,
      RequestBody bodies,
      OpenStreams streams,
      RequestCompletion completion) {}

  /** A factory for the scopes of one request, whose deadline a route can change. */
  interface Scopes {
    RequestScope create(long deadlineNanos, BooleanSupplier awaited, BooleanSupplier timedOut);
  }

  public final RequestExchange exchange;
  private final Shared shared;
  private final Scopes scopes;
  private final @Nullable BoundCallGuard guard;
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile boolean downloading;

  /** Whether the timeout, and not the route, has completed the request. */
  volatile boolean timedOut;

  private boolean started;
  private boolean completing;
  private long bodyBytes;

  /** The charge for the body, or null if the body is too small to be charged. */
  private volatile @Nullable RetainedBody retained;

  ApplicationExchange(
      RequestExchange exchange, Shared shared, Scopes scopes, @Nullable BoundCallGuard guard) {
    this.exchange = exchange;
    this.shared = shared;
    this.scopes = scopes;
    this.guard = guard;
  }

  /** Returns the arrival time of the request headers. */
  public long startedNanos() {
    return exchange.startedNanos;
  }

  /** Returns the authenticated client, or empty if the client is anonymous. */
  public Optional<HttpCaller> caller() {
    AuthenticatedCaller caller = exchange.caller;
    return caller == null
        ? Optional.empty()
        : Optional.of(new HttpCaller(caller.identity(), caller.roles(), caller.scopes()));
  }

  /** Returns the client's address, taking trusted proxies into account. */
  public Optional<InetAddress> clientAddress() {
    return exchange.clientAddress();
  }

  /** Returns the scope in which the route's calls have the given deadline. */
  public RequestScope scope(long deadlineNanos) {
    return scopes.create(deadlineNanos, this::isAwaited, () -> timedOut);
  }

  private synchronized boolean isAwaited() {
    return !completing;
  }

  /** Returns the span of the request, or null if the request is not sampled. */
  public @Nullable MeshSpan span() {
    return exchange.record == null ? null : exchange.record.span();
  }

  /** Reserves memory for a buffered body, or for the stream that will read the body. */
  void reserveBodyMemory() {
    HttpEntity entity = exchange.request.entity();
    if (entity.isStrict()) {
      exchange.recordBytes((int) entity.getContentLengthOption().orElse(0));
    }
    retained = shared.bodies().reserveForApplication(exchange);
  }

  /** Keeps the body charged, even after the response, until the returned task has run once. */
  Runnable holdBodyMemory() {
    RetainedBody body = retained;
    return body == null ? () -> {} : body.hold();
  }

  /** Marks the route as started. Returns false if the request has already failed. */
  public synchronized boolean tryStart() {
    started = !completing;
    return started;
  }

  public synchronized boolean hasStarted() {
    return started;
  }

  /**
   * Releases the concurrency permit while the body is read, so that slow uploads do not block other
   * requests.
   */
  public synchronized void onBodyStart() {
    if (!completing) {
      exchange.bodyConsumed = true;
      shared.completion().release(exchange);
    }
  }

  /**
   * Records a chunk of a streamed body.
   *
   * @throws InvalidRequestException if the body exceeds the {@code maxBody} of a called operation
   */
  public synchronized void onBodyChunk(ByteString chunk) {
    if (completing) {
      return;
    }
    streamedBody().onChunk(chunk);
    int bytes = chunk.size();
    bodyBytes += bytes;
    exchange.recordBytes(bytes);
    if (exchange.record != null) {
      exchange.record.onBodyRead(bodyBytes, shared.ticker().nowNanos() - exchange.startedNanos);
    }
    if (guard != null) {
      guard.onBodyRead(bodyBytes);
    }
  }

  /** Charges the recorded chunks, and returns false if the reader has to wait for memory. */
  synchronized boolean tryChargeBody() {
    return completing || streamedBody().tryCharge();
  }

  /** Returns the charge for a body that did not arrive together with the headers. */
  RetainedBody streamedBody() {
    return requireNonNull(retained);
  }

  /**
   * Limits and charges the part of a form that stays in memory.
   *
   * @throws InvalidRequestException if it exceeds {@code max-body}
   */
  synchronized void reserveFields(long bytes) {
    int limit = shared.settings().requests().maxBody();
    if (bytes > limit) {
      throw new InvalidRequestException(RequestBody.tooLarge(limit));
    }
    RetainedBody body = retained;
    if (body != null && !completing) {
      body.onFields(bytes);
    }
  }

  /** Registers a task that runs once, when the response or its stream has ended. */
  void onEnd(Runnable task) {
    var unused = ended.thenRun(task);
  }

  void end() {
    ended.complete(Done.done());
  }

  /** Returns the task with which the stream of the response ends the request. */
  Runnable endWithDownload() {
    downloading = true;
    // The response may be computed from the request body.
    onEnd(holdBodyMemory());
    return this::end;
  }

  boolean isDownloading() {
    return downloading;
  }

  /** Acquires a concurrency permit again, if one is available, when the route stops reading. */
  public synchronized void onBodyEnd() {
    if (completing || exchange.permit != null) {
      return;
    }
    try {
      shared.completion().acquire(exchange);
    } catch (InvalidRequestException limitReached) {
      // The route may already have had effects, so the client could not retry a rejected request.
      // The request continues without a permit. The memory budget bounds the number of such
      // requests.
    }
  }

  /** Returns a flow through which a drain counts and aborts the request body. */
  Flow<ByteString, ByteString, NotUsed> uploadTransfer() {
    return shared.streams().upload(exchange.request);
  }

  /** Discards a streamed body that the route has not read. */
  public CompletionStage<?> discardBody() {
    return shared.bodies().discard(exchange.request, exchange.head);
  }

  /**
   * Returns the maximum number of bytes to discard from a body that the route has stopped reading.
   */
  public long maxDiscardedBytes() {
    return shared.bodies().maxDiscardedBytes();
  }

  /**
   * Returns true for the first caller only, which must then call {@link #finish} or {@link #fail}.
   */
  public synchronized boolean tryComplete() {
    boolean first = !completing;
    completing = true;
    return first;
  }

  /** Records the response, releases the request's resources and adds the ingress's headers. */
  public HttpResponse finish(HttpResponse response) {
    exchange.responseFactory = HttpResponse.class::cast;
    return shared.completion().finish(exchange, response, null);
  }

  /**
   * Completes the request with the problem document of a failure.
   *
   * @param adjust changes the problem before it is recorded and sent
   * @param render changes the response that contains the problem document
   */
  public HttpResponse fail(
      Throwable failure, UnaryOperator<ProblemDetails> adjust, UnaryOperator<HttpResponse> render) {
    ProblemDetails problem = adjust.apply(shared.completion().problem(exchange, failure));
    if (exchange.record != null) {
      exchange.record.onFailure(problem);
    }
    return finish(
        shared
            .completion()
            .customize(
                exchange,
                problem,
                failure,
                render.apply(Responses.problem(problem, exchange.head.requestId()))));
  }
}
