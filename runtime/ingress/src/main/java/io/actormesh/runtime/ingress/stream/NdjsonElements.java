package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.memory.BufferClaim;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Decodes an NDJSON request body into stream elements. After the service cancels the stream or a
 * line is invalid, the rest of the body is read and discarded up to a limit, because closing the
 * connection while the client is still writing could cause the client to lose the response.
 */
public final class NdjsonElements extends FlowStage<ByteString, Object> {

  /** A decoder for one line. */
  @FunctionalInterface
  public interface LineDecoder {
    /**
     * Decodes a line into an element.
     *
     * @throws InvalidRequestException if the line is not a valid element
     */
    Object read(byte[] json, long number);
  }

  private final LineDecoder decoder;
  private final CompletableFuture<Object> bodyFailure;
  private final BufferClaim memory;
  private final int maxElement;
  private final long maxDropped;
  private final Duration dropTime;

  /**
   * Creates a decoding stage.
   *
   * @param bodyFailure completed exceptionally with the problem to report to the client if the
   *     request stream fails
   * @param memory the claim that the buffered input is charged to
   * @param maxElement the maximum length of a line in bytes
   * @param maxDropped the maximum number of bytes to discard
   * @param dropTime the maximum time to spend discarding bytes
   */
  public NdjsonElements(
      LineDecoder decoder,
      CompletableFuture<Object> bodyFailure,
      BufferClaim memory,
      int maxElement,
      long maxDropped,
      Duration dropTime) {
    this.decoder = decoder;
    this.bodyFailure = bodyFailure;
    this.memory = memory;
    this.maxElement = maxElement;
    this.maxDropped = maxDropped;
    this.dropTime = dropTime;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {

    private final LineSplitter lines = new LineSplitter(maxElement);
    private boolean upstreamFinished;
    private boolean dropping;
    private long dropped;

    Logic() {
      super(shape);
      setHandlers(in, out, new Handler());
    }

    @Override
    public void preStart() {
      memory.releaseOnEviction(lines::clear);
    }

    @Override
    public void onTimer(Object key) {
      completeStage();
    }

    @Override
    public void postStop() {
      // The stream that contains this stage may outlive it and keep the buffers reachable.
      lines.clear();
      memory.close();
      if (!upstreamFinished && !dropping) {
        bodyFailure.completeExceptionally(clientDisconnected());
      }
    }

    private void advance() {
      try {
        byte[] next = nextLine();
        // Also charge the line that is about to be emitted, because its element may stay in memory
        // until the service consumes it.
        memory.resize(lines.bufferedBytes() + (next == null ? 0 : next.length));
        // Check after reading, because an eviction may have removed the start of this line.
        if (memory.isEvicted()) {
          lines.clear();
          onInputFailure(clientDisconnected());
        } else if (next != null) {
          push(out, decoder.read(next, lines.lineNumber()));
        } else if (upstreamFinished) {
          completeStage();
        } else if (!hasBeenPulled(in)) {
          pull(in);
        }
      } catch (InvalidRequestException invalid) {
        reject(invalid);
      } catch (LineSplitter.TooLongException tooLong) {
        reject(new InvalidRequestException(lineTooLong(lines.lineNumber())));
      }
    }

    /** Returns the next non-blank line, or null if no complete line is available. */
    private byte @Nullable [] nextLine() throws LineSplitter.TooLongException {
      byte[] next = lines.next();
      while (next != null && isBlank(next)) {
        next = lines.next();
      }
      if (next == null && upstreamFinished) {
        byte[] last = lines.last();
        return last == null || isBlank(last) ? null : last;
      }
      return next;
    }

    private void reject(InvalidRequestException invalid) {
      bodyFailure.completeExceptionally(invalid);
      fail(out, new ClientStreamException("Client stream failed: " + invalid.problem().detail()));
      drop();
    }

    private void onInputFailure(InvalidRequestException invalid) {
      bodyFailure.completeExceptionally(invalid);
      failStage(new ClientStreamException("Client stream failed: " + invalid.problem().detail()));
    }

    private void drop() {
      if (upstreamFinished) {
        completeStage();
        return;
      }
      dropping = true;
      lines.clear();
      memory.close();
      scheduleOnce("dropped", dropTime);
      if (!hasBeenPulled(in)) {
        pull(in);
      }
    }

    private InvalidRequestException toInvalidRequest(Throwable failure) {
      if (failure instanceof InvalidRequestException known) {
        return known;
      }
      return failure instanceof EntityStreamException malformed
          ? new InvalidRequestException(
              ProblemDetails.of(
                  FailureCode.BAD_REQUEST,
                  "Invalid HTTP request body: " + malformed.info().summary()))
          : clientDisconnected();
    }

    private ProblemDetails lineTooLong(long number) {
      return ProblemDetails.of(
              FailureCode.BODY_TOO_LARGE,
              "Line " + number + " exceeds the limit of " + maxElement + " bytes.")
          .withLimit("ingress.stream.max-element", maxElement)
          .path("$");
    }

    private InvalidRequestException clientDisconnected() {
      return new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.CANCELLED,
              "The client closed the connection before its stream was complete."));
    }

    private final class Handler extends AbstractInOutHandler {

      @Override
      public void onPush() {
        ByteString bytes = grab(in);
        if (!dropping) {
          lines.add(bytes);
          advance();
          return;
        }
        dropped += bytes.size();
        if (dropped > maxDropped) {
          completeStage();
        } else {
          pull(in);
        }
      }

      @Override
      public void onPull() {
        advance();
      }

      @Override
      public void onUpstreamFinish() {
        upstreamFinished = true;
        if (dropping) {
          completeStage();
        } else if (isAvailable(out)) {
          advance();
        }
      }

      @Override
      public void onUpstreamFailure(Throwable failure) {
        onInputFailure(toInvalidRequest(failure));
      }

      @Override
      public void onDownstreamFinish(Throwable cause) {
        drop();
      }
    }
  }

  private static boolean isBlank(byte[] line) {
    for (byte b : line) {
      if (b != ' ' && b != '\t') {
        return false;
      }
    }
    return true;
  }
}
