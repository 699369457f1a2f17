package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.StreamEncoder;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Encodes stream elements as a response body. Batches small elements, sends heartbeats while the
 * stream is idle, and writes an error message if the stream fails. Buffers at most one chunk, so
 * that a client that does not read applies backpressure to the producer.
 */
final class StreamBody extends FlowStage<Object, ByteString> {

  private static final int MAX_CHUNK_BYTES = 16 * 1024;

  /**
   * The initial chunk size. The size doubles after each full chunk, up to {@link #MAX_CHUNK_BYTES}.
   */
  private static final int INITIAL_CHUNK_BYTES = 1024;

  /**
   * The delay before a failed response is aborted, which lets the client read the error message
   * before the connection is closed.
   */
  private static final Duration LINGER = Duration.ofSeconds(1);

  private final StreamEncoder encoder;
  private final OpenStream stream;
  private final Function<Throwable, ProblemDetails> problems;
  private final StreamSettings settings;
  private final Ticker ticker;

  StreamBody(
      StreamEncoder encoder,
      OpenStream stream,
      Function<Throwable, ProblemDetails> problems,
      StreamSettings settings,
      Ticker ticker) {
    this.encoder = encoder;
    this.stream = stream;
    this.problems = problems;
    this.settings = settings;
    this.ticker = ticker;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends ReplyStageLogic<ByteString> {

    private ByteArrayOutputStream chunk = new ByteArrayOutputStream(512);

    private final AsyncCallback<Done> flush = createAsyncCallback(done -> flushSoon());
    private int chunkLimit = INITIAL_CHUNK_BYTES;
    private boolean flushing;
    private long elements;

    Logic() {
      super(shape, stream, problems, settings, ticker);
    }

    @Override
    public void postStop() {
      stream.recordElementsSent(elements);
      super.postStop();
    }

    @Override
    void onStarted() {
      encoder.writePrefix(chunk);
    }

    @Override
    void onIdle() {
      if (chunk.size() == 0 && nanosUntilHeartbeat() <= 0) {
        chunk.writeBytes(encoder.heartbeat());
        write();
      } else {
        scheduleCheck(Long.MAX_VALUE);
      }
    }

    /** Brings the check forward to the next heartbeat, so that one timer serves both. */
    @Override
    void scheduleCheck(long delayNanos) {
      long left = nanosUntilHeartbeat();
      super.scheduleCheck(Math.min(delayNanos, left > 0 ? left : settings.heartbeat().toNanos()));
    }

    private long nanosUntilHeartbeat() {
      return settings.heartbeat().toNanos() - stallTimer.nanosSinceWrite();
    }

    @Override
    void onElement(Object element) {
      try {
        encoder.writeElement(element, chunk);
        elements++;
      } catch (RuntimeException | StackOverflowError encodingFailure) {
        fail(encodingFailure);
        return;
      }
      if (chunk.size() < chunkLimit) {
        pull(in);
      }
      if (isAvailable(out) && !flushing) {
        // The flush is deferred so that elements that are already in flight are written in the same
        // chunk.
        flushing = true;
        flush.invoke(Done.getInstance());
      }
    }

    private void flushSoon() {
      flushing = false;
      if (isAvailable(out) && chunk.size() > 0) {
        write();
      }
    }

    private void write() {
      push(out, ByteString.fromArrayUnsafe(chunk.toByteArray()));
      stream.recordBytesSent(chunk.size());
      stallTimer.onWrite(chunk.size());
      if (chunk.size() >= chunkLimit) {
        chunkLimit = Math.min(MAX_CHUNK_BYTES, 2 * chunkLimit);
      }
      if (chunk.size() > 2 * MAX_CHUNK_BYTES) {
        // Allocate a new buffer. reset() would keep the capacity needed by one large element for
        // the life of the stream.
        chunk = new ByteArrayOutputStream(MAX_CHUNK_BYTES);
      } else {
        chunk.reset();
      }

      stream.recordElementsSent(elements);
      elements = 0;
      if (outcome == null && !hasBeenPulled(in) && !isClosed(in)) {
        pull(in);
      }
      if (outcome != null && !mustAbort()) {
        complete(out);
      }
    }

    @Override
    void onCompleted() {
      encoder.writeSuffix(chunk);
      finishIfDemanded();
    }

    @Override
    void onFailed(ProblemDetails problem) {
      encoder.writeProblem(problem, chunk);
      finishIfDemanded();
    }

    private void finishIfDemanded() {
      if (isAvailable(out)) {
        finishOutput();
      }
    }

    /**
     * Writes the last buffered chunk after the stream has ended, or terminates the output if
     * nothing is buffered. Requires downstream demand.
     */
    private void finishOutput() {
      if (chunk.size() > 0) {
        write();
      } else if (mustAbort()) {
        abortAfter(LINGER);
      } else {
        complete(out);
      }
    }

    private boolean mustAbort() {
      return outcome != StreamEnd.COMPLETED && encoder.abortsOnFailure();
    }

    @Override
    Throwable abortCause() {
      return new TruncatedResponseException();
    }

    @Override
    void onDemand() {
      if (outcome != null) {
        finishOutput();
      } else if (chunk.size() > 0) {
        write();
      } else if (!hasBeenPulled(in)) {
        pull(in);
      }
    }
  }
}
