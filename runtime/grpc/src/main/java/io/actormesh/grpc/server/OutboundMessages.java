package io.actormesh.grpc.server;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.StallTimer;
import io.actormesh.runtime.ingress.http.ResponseTrailers;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.stream.BufferedPublisher;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.util.ByteString;

/**
 * The body and trailers of a streamed response. The producer sends a chunk only when the previous
 * one has been written. Must be used on the call's event loop.
 */
final class OutboundMessages extends BufferedPublisher<ByteString> implements ResponseTrailers {

  private final CallScope call;
  private final StreamSettings settings;
  private final Runnable onReady;
  private final StallTimer stallTimer;
  private ByteString pending = ByteString.emptyByteString();
  private List<HttpHeader> trailers = List.of();
  private boolean stalled;

  /** Creates a body that runs {@code onReady} whenever {@link #isReady} may have become true. */
  OutboundMessages(CallScope call, StreamSettings settings, Ticker ticker, Runnable onReady) {
    this.call = call;
    this.settings = settings;
    this.onReady = onReady;
    this.stallTimer = settings.newStallTimer(ticker, this::scheduleCheck);
  }

  boolean isReady() {
    return hasDemand() && !isEnded();
  }

  /** Sends one or more framed messages. */
  void send(ByteString frames) {
    pending = pending.concat(frames);
    stallTimer.onWrite(frames.size());
    deliver();
  }

  private void scheduleCheck(long delayNanos) {
    if (settings.hasFixedWriteTimeout()) {
      var unused = call.schedule(Duration.ofNanos(delayNanos), this::checkProgress);
    }
  }

  private void checkProgress() {
    if (!stallTimer.hasStalled(!hasDemand())) {
      return;
    }
    stalled = true;
    long millis = settings.writeTimeout().toMillis();
    call.abort(
        StreamEnd.STALLED,
        Problems.limit(
            FailureCode.STREAM_UNREAD,
            "The client read nothing for " + millis + " ms.",
            "ingress.stream.write-timeout",
            millis));
  }

  /**
   * Ends the response. A stalled response is reset, because trailers would queue behind its data.
   */
  void finish(List<HttpHeader> fields) {
    trailers = fields;
    if (stalled) {
      pending = ByteString.emptyByteString();
    }
    end(stalled ? new TruncatedResponseException() : null);
  }

  @Override
  public List<HttpHeader> get() {
    return trailers;
  }

  @Override
  protected void onLoop(Runnable task) {
    task.run();
  }

  @Override
  protected boolean isEmpty() {
    return pending.isEmpty();
  }

  @Override
  protected ByteString take() {
    ByteString chunk = pending;
    pending = ByteString.emptyByteString();
    return chunk;
  }

  @Override
  protected void onRequest() {
    // Posting prevents recursion, and lets the response start before the producer runs.
    call.post(onReady);
  }

  @Override
  protected void onCancel() {
    pending = ByteString.emptyByteString();
    call.cancel();
  }
}
