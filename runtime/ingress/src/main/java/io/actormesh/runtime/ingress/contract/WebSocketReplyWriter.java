package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.http.WebSocketCloseException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.NdjsonEncoder;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a stream as WebSocket messages. Completion of this stage closes the WebSocket with code
 * 1000, and a failure closes it with an error code. The stage buffers nothing, so that a client
 * that does not read applies backpressure to the producer.
 */
final class WebSocketReplyWriter extends GraphStage<FlowShape<Object, String>> {

  /**
   * The delay between the error message and the close frame, which ensures that the message is sent
   * first.
   */
  private static final Duration LINGER = Duration.ofMillis(100);

  private final Inlet<Object> in = Inlet.create("WebSocketReplyWriter.in");
  private final Outlet<String> out = Outlet.create("WebSocketReplyWriter.out");
  private final FlowShape<Object, String> shape = FlowShape.of(in, out);
  private final Function<Object, byte[]> json;
  private final String requestId;
  private final OpenStream stream;
  private final Function<Throwable, ProblemDetails> problems;
  private final StreamSettings settings;
  private final Ticker ticker;

  WebSocketReplyWriter(
      Function<Object, byte[]> json,
      String requestId,
      OpenStream stream,
      Function<Throwable, ProblemDetails> problems,
      StreamSettings settings,
      Ticker ticker) {
    this.json = json;
    this.requestId = requestId;
    this.stream = stream;
    this.problems = problems;
    this.settings = settings;
    this.ticker = ticker;
  }

  @Override
  public FlowShape<Object, String> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private enum Timer {
    STALLED,
    LINGER_ELAPSED
  }

  private final class Logic extends TimerGraphStageLogic {

    private final StreamIdleTimer idleTimer =
        new StreamIdleTimer(settings, settings.writeTimeout(), ticker.nowNanos());
    private @Nullable StreamEnd outcome;
    private @Nullable String failureMessage;

    Logic() {
      super(shape);
      setHandlers(in, out, new Handler());
    }

    @Override
    public void preStart() {
      if (!stream.claim()) {
        failStage(new TruncatedResponseException());
        return;
      }
      AsyncCallback<OpenStream.Abort> abortCallback =
          createAsyncCallback(reason -> endEarly(reason.end(), reason.problem()));
      stream.setAbortHandler(abortCallback::invoke);
      idleTimer.recordWrite(0, ticker.nowNanos());
      scheduleOnce(Timer.STALLED, idleTimer.nextCheckDelay(ticker.nowNanos()));
    }

    @Override
    public void postStop() {
      stream.end(outcome == null ? StreamEnd.CANCELLED : outcome);
    }

    @Override
    public void onTimer(Object key) {
      if (key == Timer.LINGER_ELAPSED) {
        failStage(new WebSocketCloseException(stream.closeCode()));
      } else if (!isAvailable(out) && idleTimer.isStalled(ticker.nowNanos())) {
        outcome = StreamEnd.STALLED;
        failStage(new TruncatedResponseException());
      } else {
        scheduleOnce(Timer.STALLED, idleTimer.nextCheckDelay(ticker.nowNanos()));
      }
    }

    private void encode(Object element) {
      try {
        byte[] text = json.apply(element);
        write(message(text));
        stream.recordElementsSent(1);
        stream.chargeBytes(text.length);
      } catch (RuntimeException | StackOverflowError encodingFailure) {
        endEarly(StreamEnd.FAILED, problems.apply(encodingFailure));
      }
    }

    private void write(String message) {
      push(out, message);
      idleTimer.recordWrite(message.length(), ticker.nowNanos());
    }

    private void endEarly(StreamEnd streamEnd, ProblemDetails problem) {
      if (outcome != null) {
        return;
      }
      outcome = streamEnd;
      if (streamEnd == StreamEnd.CANCELLED) {
        completeStage();
        return;
      }
      cancel(in);
      failureMessage = message(NdjsonEncoder.problem(problem, requestId));
      if (isAvailable(out)) {
        sendFailure();
      }
    }

    private void sendFailure() {
      String message = failureMessage;
      if (message != null) {
        failureMessage = null;
        write(message);
      } else {
        scheduleOnce(Timer.LINGER_ELAPSED, LINGER);
      }
    }

    private final class Handler extends AbstractInOutHandler {

      @Override
      public void onPush() {
        encode(grab(in));
      }

      @Override
      public void onPull() {
        if (outcome != null) {
          sendFailure();
        } else {
          pull(in);
        }
      }

      @Override
      public void onUpstreamFinish() {
        if (outcome == null) {
          outcome = StreamEnd.COMPLETED;
          completeStage();
        }
      }

      @Override
      public void onUpstreamFailure(Throwable failure) {
        OpenStream.Abort abort = stream.abortReason();
        if (abort == null) {
          endEarly(StreamEnd.FAILED, problems.apply(failure));
        } else {
          // The upstream failure is a consequence of the abort, so the reason for the abort is
          // reported instead.
          endEarly(abort.end(), abort.problem());
        }
      }
    }
  }

  private static String message(byte[] json) {
    return new String(json, StandardCharsets.UTF_8);
  }
}
