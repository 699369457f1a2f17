package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.http.WebSocketCloseException;
import io.actormesh.runtime.ingress.http.WebSocketMessage;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.ClientStreamException;
import io.actormesh.runtime.telemetry.StreamEnd;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;

/**
 * Decodes WebSocket messages into stream elements. An empty message ends the stream. The stage
 * keeps reading even after the service has canceled the stream, so that it can detect when the
 * client closes the WebSocket.
 */
final class WebSocketArgumentReader extends FlowStage<WebSocketMessage, Object> {

  /** A decoder for one message. */
  @FunctionalInterface
  interface MessageDecoder {
    /**
     * Decodes a message into an element.
     *
     * @throws InvalidRequestException if the message is not a valid element
     */
    Object read(byte[] json, long number);
  }

  private final MessageDecoder decoder;
  private final OpenStream stream;
  private final int maxElement;
  private final boolean acceptsElements;

  /**
   * Creates a decoding stage.
   *
   * @param stream the stream to abort if a message is invalid or the client disconnects
   * @param maxElement the maximum size of a message in bytes
   * @param acceptsElements whether the operation has a streaming argument
   */
  WebSocketArgumentReader(
      MessageDecoder decoder, OpenStream stream, int maxElement, boolean acceptsElements) {
    this.decoder = decoder;
    this.stream = stream;
    this.maxElement = maxElement;
    this.acceptsElements = acceptsElements;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {

    private long number;
    private boolean inputComplete = !acceptsElements;

    /**
     * Whether incoming messages are discarded, because the service canceled the stream or a message
     * was invalid.
     */
    private boolean dropping;

    Logic() {
      super(shape);
      setHandlers(in, out, new Handler());
    }

    @Override
    public void preStart() {
      if (inputComplete) {
        complete(out);
        pull(in);
      }
    }

    private void onMessage(WebSocketMessage message) {
      number++;
      if (dropping) {
        pull(in);
        return;
      }
      try {
        check(message);
        if (message.text().isEmpty()) {
          completeInput();
        } else {
          push(out, decoder.read(message.text().toArrayUnsafe(), number));
        }
      } catch (InvalidRequestException invalid) {
        reject(invalid, closeCode(message, invalid.problem()));
      }
    }

    private void check(WebSocketMessage message) {
      if (message.kind() == WebSocketMessage.Kind.BINARY) {
        throw invalid(
            FailureCode.BAD_REQUEST, "is binary. Send each element as a JSON text message.");
      }
      if (message.kind() == WebSocketMessage.Kind.TOO_LARGE) {
        throw new InvalidRequestException(
            problem(FailureCode.BODY_TOO_LARGE, "exceeds the limit of " + maxElement + " bytes.")
                .withLimit("ingress.stream.max-element", maxElement));
      }
      if (inputComplete && !message.text().isEmpty()) {
        String detail =
            acceptsElements
                ? "was sent after the empty message that ends the stream."
                : "is not allowed, because the operation does not accept a request stream.";
        throw invalid(FailureCode.BAD_REQUEST, detail);
      }
    }

    private InvalidRequestException invalid(FailureCode code, String detail) {
      return new InvalidRequestException(problem(code, detail));
    }

    private ProblemDetails problem(FailureCode code, String detail) {
      return ProblemDetails.of(code, "Message " + number + " " + detail).path("$");
    }

    private void completeInput() {
      inputComplete = true;
      if (!isClosed(out)) {
        complete(out);
      }
      pull(in);
    }

    private int closeCode(WebSocketMessage rejected, ProblemDetails problem) {
      if (problem.code() == FailureCode.BODY_TOO_LARGE) {
        return WebSocketCloseException.MESSAGE_TOO_BIG;
      }
      return inputComplete || rejected.kind() == WebSocketMessage.Kind.BINARY
          ? WebSocketCloseException.UNSUPPORTED_DATA
          : WebSocketCloseException.INVALID_PAYLOAD;
    }

    private void reject(InvalidRequestException invalid, int closeCode) {
      // The stream is aborted first, so that the client receives this problem rather than the
      // resulting service failure.
      stream.reject(invalid.problem(), closeCode);
      dropping = true;
      if (!isClosed(out)) {
        fail(out, new ClientStreamException("Client stream failed: " + invalid.problem().detail()));
      }
      pull(in);
    }

    private void onDisconnect() {
      ProblemDetails problem =
          ProblemDetails.of(
              FailureCode.CANCELLED,
              "The client closed the connection before the stream was complete.");
      stream.abort(StreamEnd.CANCELLED, problem);
      failStage(new ClientStreamException("Client stream failed: " + problem.detail()));
    }

    private final class Handler extends AbstractInOutHandler {

      @Override
      public void onPush() {
        onMessage(grab(in));
      }

      @Override
      public void onPull() {
        if (!hasBeenPulled(in)) {
          pull(in);
        }
      }

      @Override
      public void onUpstreamFinish() {
        onDisconnect();
      }

      @Override
      public void onUpstreamFailure(Throwable failure) {
        onDisconnect();
      }

      @Override
      public void onDownstreamFinish(Throwable cause) {
        dropping = !inputComplete;
        if (!hasBeenPulled(in)) {
          pull(in);
        }
      }
    }
  }
}
