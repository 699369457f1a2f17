package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.RequestExchange;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;

/** Counts and limits the open streams of the ingress. Thread-safe. */
public final class OpenStreams {

  /** The name of the setting that limits the number of open streams. */
  public static final String LIMIT = "ingress.stream.max-open";

  /**
   * The retry delay that is reported to clients during a drain. After this delay, another node
   * should be able to serve them.
   */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final ConcurrencyLimiter limiter;
  private final Set<OpenStream> streams = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Done> drained = new CompletableFuture<>();
  private final CompletableFuture<Done> abortStarted = new CompletableFuture<>();
  private volatile boolean aborting;

  public OpenStreams(int limit) {
    this.limiter = new ConcurrencyLimiter(LIMIT, new FixedLimit(limit));
  }

  /**
   * Opens a stream for a request. The caller must end the stream with {@link OpenStream#end}.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public OpenStream open(RequestExchange exchange) {
    acquire();
    RouteObserver observer =
        exchange.routeObserver == null ? RouteObserver.NONE : exchange.routeObserver;
    OpenStream stream =
        new OpenStream(
            this,
            observer,
            exchange.request.getAttribute(RequestClient.KEY).orElse(null),
            exchange.callerBytes,
            exchange.retainBodyMemory());
    streams.add(stream);
    observer.streamBegin();
    if (aborting) {
      stream.abort(StreamEnd.DRAINED, drainingProblem());
    }
    return stream;
  }

  /**
   * Acquires a permit for a stream that this class counts but does not abort. The caller must call
   * {@link #release} when the stream ends.
   *
   * @throws InvalidRequestException if the limit of open streams is reached
   */
  public void acquire() {
    if (limiter.tryAcquire(Work.ONE, 0) instanceof Refused rejected) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.STREAM_LIMIT,
                  "The limit of " + rejected.value() + " open streams has been reached.")
              .withLimit(LIMIT, rejected.value()));
    }
  }

  /** Registers an action to run when a drain aborts the open streams. */
  public void onAbort(Runnable action) {
    var unused = abortStarted.thenRun(action);
  }

  int count() {
    return limiter.inFlight();
  }

  /**
   * Aborts all open streams with a draining error. Streams that are opened later are aborted
   * immediately.
   */
  void abortAll() {
    aborting = true;
    abortStarted.complete(Done.getInstance());
    streams.forEach(stream -> stream.abort(StreamEnd.DRAINED, drainingProblem()));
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
    streams.remove(stream);
    release();
  }

  /** Releases the permit of a stream. */
  public void release() {
    limiter.release(Work.ONE, Outcome.UNUSED, 0, 0);
    if (count() == 0 && aborting) {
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
