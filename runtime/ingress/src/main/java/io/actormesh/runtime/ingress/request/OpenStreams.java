package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Counts and limits the open streams of the ingress. Thread-safe. */
public final class OpenStreams {

  /** The name of the setting that limits the number of open streams. */
  public static final String LIMIT = "ingress.stream.max-open";

  /**
   * The retry delay that is reported to clients during a drain. After this delay, another node
   * should be able to serve them.
   */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final SharedLimit limit;
  private final Ticker ticker;
  private final StreamGuard guard;
  private final AtomicInteger count = new AtomicInteger();
  private final Map<OpenStream, Share> streams = new ConcurrentHashMap<>();
  private final Map<Runnable, Object> bodies = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> drained = new CompletableFuture<>();
  private final CompletableFuture<Done> abortStarted = new CompletableFuture<>();
  private volatile boolean aborting;

  public OpenStreams(SharedLimit limit, Ticker ticker, StreamGuard guard) {
    this.guard = guard;
    this.limit = limit;
    this.ticker = ticker;
  }

  /**
   * Opens a stream for a request. The caller must end the stream with {@link OpenStream#end}.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public OpenStream open(RequestExchange exchange) {
    return register(exchange, acquire(exchange), false);
  }

  /**
   * Opens a stream for a body that is assumed to end by itself.
   *
   * @param mayReject whether the limit of open streams can reject it; see {@link
   *     #acquireForResponse}
   */
  public OpenStream openFinite(RequestExchange exchange, boolean mayReject) {
    return register(exchange, mayReject ? acquire(exchange) : acquireForResponse(exchange), true);
  }

  private OpenStream register(RequestExchange exchange, Share share, boolean finite) {
    RouteObserver observer =
        exchange.routeObserver == null ? RouteObserver.NONE : exchange.routeObserver;
    OpenStream stream = new OpenStream(this, observer, exchange, finite);
    streams.put(stream, share);
    observer.streamBegin();
    abortIfDraining(stream);
    if (!finite) {
      stream.watchCredentials();
    }
    return stream;
  }

  /**
   * Returns the guard with which an open-ended response without an {@link OpenStream} registers.
   */
  public StreamGuard guard() {
    return guard;
  }

  void abortIfDraining(OpenStream stream) {
    if (aborting && !stream.isFinite()) {
      stream.abort(StreamEnd.DRAINED, drainingProblem());
    }
  }

  /** Returns a flow that makes a request body a transfer. It does not count against the limit. */
  public Flow<ByteString, ByteString, NotUsed> upload(HttpRequest request) {
    return transfer(request, () -> new InvalidRequestException(transferProblem()));
  }

  /** Returns a flow that makes a response body without an {@link OpenStream} a transfer. */
  public Flow<ByteString, ByteString, NotUsed> download(HttpRequest request) {
    return transfer(request, TruncatedResponseException::new);
  }

  private Flow<ByteString, ByteString, NotUsed> transfer(
      HttpRequest request, Supplier<Throwable> failure) {
    RequestClient client = request.getAttribute(RequestClient.KEY).orElse(null);
    return Flow.fromGraph(new TransferWatch(bodies, client == null ? request : client, failure));
  }

  /** Returns the number of requests that have a transfer: a finite stream or a running body. */
  long countTransfers() {
    Stream<Object> finite =
        streams.keySet().stream().filter(OpenStream::isFinite).map(OpenStream::owner);
    return Stream.concat(finite, bodies.values().stream()).distinct().count();
  }

  /** Aborts the transfers that remain at the end of a drain. */
  void abortTransfers() {
    // Streams come first, because their problem states that the call may have started.
    streams.keySet().forEach(each -> each.abort(StreamEnd.DRAINED, transferProblem()));
    bodies.keySet().forEach(Runnable::run);
  }

  private static ProblemDetails transferProblem() {
    return ProblemDetails.of(
        FailureCode.DRAINING,
        "The node is draining, and the request did not complete within drain.patience.");
  }

  /**
   * Acquires a permit for a stream that this class counts but does not abort. The caller must call
   * {@link #release} when the stream ends.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public Share acquire(RequestExchange exchange) {
    long now = ticker.nowNanos();
    Share share = limit.tryAcquire(exchange, 1, now);
    if (share == null) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.STREAM_LIMIT,
                  "The limit of "
                      + limit.limit()
                      + " open streams has been reached"
                      + limit.reportRejection(now)
                      + ".")
              .withLimit(LIMIT, limit.limit()));
    }
    count.incrementAndGet();
    return share;
  }

  /**
   * Acquires a permit for the response to a request that has already run, which must not be
   * replaced by an error. At the limit, the stream keeps the request's permit instead.
   */
  public Share acquireForResponse(RequestExchange exchange) {
    Share share = limit.tryAcquire(exchange, 1, ticker.nowNanos());
    if (share == null) {
      share = exchange.takePermit();
    }
    count.incrementAndGet();
    return share == null ? limit.acquire(exchange, 1) : share;
  }

  /** Registers an action to run when a drain aborts the open streams. */
  public void onAbort(Runnable action) {
    var unused = abortStarted.thenRun(action);
  }

  int count() {
    return count.get();
  }

  /**
   * Aborts all open streams other than the finite ones with a draining error. Streams that are
   * opened later are aborted immediately.
   */
  void abortAll() {
    aborting = true;
    abortStarted.complete(Done.getInstance());
    streams.keySet().forEach(this::abortIfDraining);
    if (count() == 0) {
      drained.complete(Done.getInstance());
    }
  }

  /**
   * Returns a stage that completes when {@link #abortAll} has been called and all streams have
   * ended.
   */
  CompletionStage<Done> drained() {
    return drained;
  }

  void onStreamEnded(OpenStream stream) {
    release(requireNonNull(streams.remove(stream)));
  }

  /** Releases the permit of a stream. */
  public void release(Share share) {
    share.release(1);
    if (count.decrementAndGet() == 0 && aborting) {
      drained.complete(Done.getInstance());
    }
  }

  private static ProblemDetails drainingProblem() {
    return ProblemDetails.of(
            FailureCode.DRAINING,
            "The stream was closed because the node is draining. Reconnect to continue.")
        .retryAfter(RETRY_AFTER);
  }
}
