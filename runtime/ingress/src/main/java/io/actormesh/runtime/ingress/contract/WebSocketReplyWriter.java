package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.http.WebSocketCloseException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.NdjsonEncoder;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a stream as WebSocket messages. Completion of this stage closes the WebSocket with code
 * 1000, and a failure closes it with an error code. The stage buffers nothing, so that a client
 * that does not read applies backpressure to the producer.
 */
final class WebSocketReplyWriter extends FlowStage<Object, byte[]> {

  /**
   * The delay between the error message and the close frame, which ensures that the message is sent
   * first.
   */
  private static final Duration LINGER = Duration.ofMillis(100);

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
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends ReplyStageLogic<byte[]> {

    private byte @Nullable [] failureMessage;

    Logic() {
      super(shape, stream, problems, settings, ticker);
    }

    @Override
    void onElement(Object element) {
      try {
        byte[] text = json.apply(element);
        write(text);
        stream.recordElementsSent(1);
        stream.chargeBytes(text.length);
      } catch (RuntimeException | StackOverflowError encodingFailure) {
        fail(encodingFailure);
      }
    }

    private void write(byte[] message) {
      push(out, message);
      stallTimer.onWrite(message.length);
    }

    @Override
    void onFailed(ProblemDetails problem) {
      if (outcome == StreamEnd.CANCELLED) {
        completeStage();
        return;
      }
      failureMessage = NdjsonEncoder.problem(problem, requestId);
      if (isAvailable(out)) {
        sendFailure();
      }
    }

    private void sendFailure() {
      byte[] message = failureMessage;
      if (message != null) {
        failureMessage = null;
        write(message);
      } else {
        abortAfter(LINGER);
      }
    }

    @Override
    void onDemand() {
      if (outcome != null) {
        sendFailure();
      } else {
        pull(in);
      }
    }

    @Override
    void onCompleted() {
      completeStage();
    }

    @Override
    Throwable abortCause() {
      return new WebSocketCloseException(stream.closeCode());
    }
  }
}
