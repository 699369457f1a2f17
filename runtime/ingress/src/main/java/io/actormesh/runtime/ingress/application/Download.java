package io.actormesh.runtime.ingress.application;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.connection.StallTimer;
import io.actormesh.runtime.ingress.connection.UnreadResponse;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.throttle.share.Share;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The stage through which a streamed response body passes. It counts the body as an open stream,
 * checks its declared length, and aborts it if the client reads too slowly.
 */
final class Download extends FlowStage<ByteString, ByteString> implements UnreadResponse {

  private final AtomicBoolean ended = new AtomicBoolean();
  private final RequestExchange exchange;
  private final Runnable onEnd;
  private final RouteObserver observer;
  private final RequestClient client;
  private final OpenStreams streams;
  private final Share permit;
  private final OptionalLong length;
  private final ReadDeadline deadline;
  private final Ticker ticker;
  private final Runnable onAbandoned;
  private volatile @Nullable StreamEnd aborted;

  private Download(
      ApplicationExchange request,
      OpenStreams streams,
      OptionalLong length,
      IngressSettings settings,
      Ticker ticker,
      Runnable onAbandoned) {
    this.exchange = request.exchange;
    this.observer = requireNonNull(exchange.routeObserver);
    this.client = exchange.request.getAttribute(RequestClient.KEY).orElseThrow();
    this.streams = streams;
    this.length = length;
    this.ticker = ticker;
    this.deadline =
        new ReadDeadline(
            settings.connections().idleTimeout(),
            settings.connections().minReadRate(),
            ticker.nowNanos());
    this.onAbandoned = onAbandoned;
    this.permit =
        exchange.request.method().isSafe()
            ? streams.acquire(exchange)
            : streams.acquireForResponse(exchange);
    this.onEnd = request.endWithDownload();
  }

  /**
   * Opens the stream of a response. The stage must be materialized at most once.
   *
   * @param length the declared length of the body, if any
   * @param onAbandoned runs if the client disconnects before the server reads the body
   * @throws io.actormesh.runtime.ingress.problem.InvalidRequestException if the limit of open
   *     streams is reached
   */
  static Download open(
      ApplicationExchange request,
      OpenStreams streams,
      OptionalLong length,
      IngressSettings settings,
      Ticker ticker,
      Runnable onAbandoned) {
    Download download = new Download(request, streams, length, settings, ticker, onAbandoned);

    download.observer.streamBegin();
    download.client.awaitReader(download);
    return download;
  }

  @Override
  public void abandon() {
    end(StreamEnd.CANCELLED);
    onAbandoned.run();
  }

  /** Sets the outcome to record when the body ends, because an earlier stage has aborted it. */
  void onAborted(StreamEnd outcome) {
    aborted = outcome;
  }

  private void end(StreamEnd outcome) {
    if (ended.compareAndSet(false, true)) {
      streams.release(permit);
      observer.streamEnd(requireNonNullElse(aborted, outcome));
      onEnd.run();
    }
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    client.onClaimed(this);
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {

    private final StallTimer stallTimer =
        new StallTimer(deadline, ticker, nanos -> scheduleOnce(out, Duration.ofNanos(nanos)));
    private long sent;

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              if (sent > 0) {
                stallTimer.onAccepted();
              }
              pull(in);
            }

            @Override
            public void onPush() {
              send(grab(in));
            }

            @Override
            public void onUpstreamFinish() {
              if (sent < length.orElse(0)) {
                failStage(wrongLength("shorter"));
              } else {
                end(StreamEnd.COMPLETED);
                completeStage();
              }
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              // A client may disconnect as soon as it has received the declared length.
              end(sent == length.orElse(-1) ? StreamEnd.COMPLETED : StreamEnd.CANCELLED);
              cancelStage(cause);
            }
          });
    }

    private void send(ByteString chunk) {
      if (chunk.isEmpty()) {
        pull(in);
      } else if (sent + chunk.size() > length.orElse(Long.MAX_VALUE)) {
        // An HTTP/1.1 client would read the excess bytes as the next response.
        failStage(wrongLength("longer"));
      } else {
        sent += chunk.size();
        observer.streamBytes(chunk.size());
        exchange.recordBytes(chunk.size());
        stallTimer.onUnboundedWrite(chunk.size());
        push(out, chunk);
      }
    }

    private IllegalStateException wrongLength(String comparison) {
      return new IllegalStateException(
          "The response body is "
              + comparison
              + " than its declared length of "
              + length.orElse(0)
              + " bytes");
    }

    @Override
    public void onTimer(Object key) {
      if (stallTimer.hasStalled(!isAvailable(out))) {
        end(StreamEnd.STALLED);
        failStage(new TruncatedResponseException());
      }
    }

    @Override
    public void postStop() {
      end(StreamEnd.FAILED);
    }
  }
}
