package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.connection.UnreadResponse;
import io.actormesh.runtime.ingress.http.WebSocketCloseException;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** A stream that the ingress has admitted and that has not ended yet. Thread-safe. */
public final class OpenStream implements UnreadResponse {

  /** The reason why the ingress aborted a stream, and the problem to report to the client. */
  public record Abort(StreamEnd end, ProblemDetails problem) {}

  /** A callback that terminates the stream when it is aborted. It may be called more than once. */
  @FunctionalInterface
  public interface AbortHandler {
    void abort(Abort abort);
  }

  /**
   * The state of a response stream that the client has not started to read.
   *
   * @param discard cancels the stream's source
   * @param timeout the timer that abandons the stream
   */
  private record Unread(Runnable discard, Cancellable timeout) {}

  private final OpenStreams streams;
  private final RouteObserver observer;
  private final RequestExchange exchange;
  private final @Nullable RequestClient client;
  private final @Nullable CallerBytes bytes;
  private final Runnable onEnd;
  private volatile boolean finite;
  private @Nullable Runnable stopWatching;
  private volatile int closeCode = WebSocketCloseException.INTERNAL_ERROR;
  private final AtomicBoolean claimed = new AtomicBoolean();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final AtomicReference<@Nullable Abort> abort = new AtomicReference<>();
  private final AtomicReference<@Nullable AbortHandler> abortHandler = new AtomicReference<>();
  private final AtomicReference<@Nullable Unread> unread = new AtomicReference<>();

  /**
   * Creates a stream.
   *
   * @param finite whether a drain waits for the stream as it does for any request
   */
  OpenStream(
      OpenStreams streams, RouteObserver observer, RequestExchange exchange, boolean finite) {
    this.finite = finite;
    this.exchange = exchange;
    this.onEnd = exchange.retainBodyMemory();
    this.streams = streams;
    this.observer = observer;
    this.client = exchange.request.getAttribute(RequestClient.KEY).orElse(null);
    this.bytes = exchange.callerBytes;
  }

  /** Returns the object that identifies the request of this stream. */
  Object owner() {
    return client == null ? this : client;
  }

  boolean isFinite() {
    return finite;
  }

  /**
   * Records that the stream is a subscription, which a drain ends after {@code stream-patience}.
   */
  public void markEndless() {
    finite = false;
    streams.abortIfDraining(this);
    watchCredentials();
  }

  /** Makes the stream end when its credentials expire or are revoked. Idempotent. */
  public synchronized void watchCredentials() {
    if (stopWatching == null && !ended.get()) {
      stopWatching =
          streams.guard().watch(exchange, reason -> abort(reason.end(), reason.problem()));
    }
  }

  private synchronized void unwatchCredentials() {
    if (stopWatching != null) {
      stopWatching.run();
    }
  }

  /** Returns a flow that throttles elements to the client's bandwidth limit. */
  public Flow<Object, Object, NotUsed> throttle() {
    return bytes == null ? Flow.create() : bytes.pace();
  }

  /** Charges bytes that were sent or received to the client's bandwidth limit. */
  public void chargeBytes(int count) {
    if (bytes != null) {
      bytes.charge(count);
    }
  }

  /**
   * Replaces the abort handler. The handler is called immediately if the stream has already been
   * aborted.
   */
  public void setAbortHandler(AbortHandler handler) {
    abortHandler.set(handler);
    Abort earlier = abort.get();
    if (earlier != null) {
      handler.abort(earlier);
    }
  }

  /**
   * Aborts the stream with a problem that is reported to the client. Only the first call has an
   * effect.
   */
  public void abort(StreamEnd end, ProblemDetails problem) {
    Abort reason = new Abort(end, problem.afterCall());
    if (abort.compareAndSet(null, reason)) {
      AbortHandler handler = abortHandler.get();
      if (handler != null) {
        handler.abort(reason);
      }
    }
  }

  /** Aborts a WebSocket stream because the client sent an invalid message. */
  public void reject(ProblemDetails problem, int webSocketCloseCode) {
    closeCode = webSocketCloseCode;
    abort(StreamEnd.INVALID, problem);
  }

  /** Returns the WebSocket close code for a stream that did not complete. */
  public int closeCode() {
    Abort reason = abort.get();
    return reason != null && reason.end().isUnauthorized()
        ? WebSocketCloseException.POLICY_VIOLATION
        : closeCode;
  }

  /** Returns the reason why the stream was aborted, or null if it was not aborted. */
  public @Nullable Abort abortReason() {
    return abort.get();
  }

  /**
   * Registers the stream as waiting to be read. The stream is abandoned if the client disconnects
   * or the timeout expires before the stream is {@linkplain #claim claimed} for sending.
   */
  public void awaitReader(Runnable discard, Cancellable timeout) {
    unread.set(new Unread(discard, timeout));
    if (client != null) {
      client.awaitReader(this);
    }
  }

  /** Claims the exclusive right to run the stream. Returns true only for the first caller. */
  public boolean claim() {
    if (!claimed.compareAndSet(false, true)) {
      return false;
    }
    Unread pending = unread.getAndSet(null);
    if (pending != null) {
      // Cancel the timer, which would otherwise keep the stream in memory until it fires, even
      // after the stream has ended.
      pending.timeout().cancel();
      if (client != null) {
        client.onClaimed(this);
      }
    }
    return true;
  }

  /**
   * Ends the stream and cancels its source, unless the stream is already being sent or has already
   * been abandoned.
   */
  @Override
  public void abandon() {
    Unread pending = unread.get();
    if (claim()) {
      end(StreamEnd.CANCELLED);
      if (pending != null) {
        pending.discard().run();
      }
    }
  }

  /** Records the number of elements that were sent to the client. */
  public void recordElementsSent(long elements) {
    observer.streamElements(elements, 0);
  }

  /** Records the number of response bytes that were sent to the client. */
  public void recordBytesSent(int count) {
    observer.streamBytes(count);
    chargeBytes(count);
  }

  /** Records that an element of the given size in bytes was received from the client. */
  public void recordElementReceived(int count) {
    observer.streamElements(0, 1);
    chargeBytes(count);
  }

  /** Ends the stream and releases its resources. Only the first call has an effect. */
  public void end(StreamEnd outcome) {
    if (ended.compareAndSet(false, true)) {
      abortHandler.set(null);
      unwatchCredentials();
      // An unread request stream would retain the message after its memory has been released.
      exchange.streamCall = null;
      onEnd.run();
      streams.onStreamEnded(this);
      observer.streamEnd(outcome);
    }
  }
}
