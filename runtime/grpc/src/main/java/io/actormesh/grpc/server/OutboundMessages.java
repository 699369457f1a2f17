package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.http.ResponseTrailers;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The body and trailers of a streamed response. It buffers nothing: the producer sends a chunk only
 * when the previous one has been written. Must be used on the call's event loop.
 */
final class OutboundMessages implements Publisher<ByteString>, Subscription, ResponseTrailers {

  private final GrpcCall call;
  private final Runnable onReady;
  private final Duration writeTimeout;
  private @Nullable Subscriber<? super ByteString> writer;
  private @Nullable List<HttpHeader> trailers;
  private boolean ready;
  private boolean timerRunning;
  private boolean stalled;
  private long sentNanos;

  /** Creates a body that runs {@code onReady} whenever {@link #send} may be called once more. */
  OutboundMessages(GrpcCall call, Runnable onReady) {
    this.call = call;
    this.onReady = onReady;
    this.writeTimeout = call.settings().stream().writeTimeout();
  }

  boolean isReady() {
    return ready && trailers == null;
  }

  /** Sends one or more framed messages. Requires {@link #isReady}. */
  void send(ByteString frames) {
    if (writer == null || !isReady()) {
      throw new IllegalStateException("The previous messages have not been written yet");
    }
    ready = false;
    sentNanos = call.nowNanos();
    if (!timerRunning && call.settings().stream().hasFixedWriteTimeout()) {
      startTimer(writeTimeout);
    }
    writer.onNext(frames);
  }

  private void startTimer(Duration delay) {
    timerRunning = true;
    var unused = call.schedule(delay, this::checkProgress);
  }

  private void checkProgress() {
    timerRunning = false;
    if (ready) {
      return;
    }
    Duration left = writeTimeout.minusNanos(call.nowNanos() - sentNanos);
    if (left.isNegative() || left.isZero()) {
      stalled = true;
      call.abort(
          StreamEnd.STALLED,
          Problems.limit(
              FailureCode.STREAM_UNREAD,
              "The client read nothing for " + writeTimeout.toMillis() + " ms.",
              "ingress.stream.write-timeout",
              writeTimeout.toMillis()));
    } else {
      startTimer(left);
    }
  }

  /**
   * Ends the response. A stalled response is reset, because trailers would queue behind its data.
   */
  void finish(List<HttpHeader> fields) {
    trailers = fields;
    if (writer != null && stalled) {
      writer.onError(new TruncatedResponseException());
    } else if (writer != null) {
      writer.onComplete();
    }
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    boolean finished = trailers != null;
    writer = subscriber;
    subscriber.onSubscribe(this);
    if (finished) {
      subscriber.onComplete();
    }
  }

  @Override
  public void request(long count) {
    ready = true;
    // Posting prevents recursion, and lets the response start before the producer runs.
    call.post(onReady);
  }

  @Override
  public void cancel() {
    writer = null;
    call.cancel();
  }

  @Override
  public List<HttpHeader> get() {
    return trailers == null ? List.of() : trailers;
  }
}
