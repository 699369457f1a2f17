package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.StallTimer;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of a stage that writes a reply stream to a client. It claims the open stream,
 * detects a client that stops reading, and reports how the stream has ended.
 *
 * @param <T> the type of the encoded output
 */
abstract class ReplyStageLogic<T> extends TimerGraphStageLogic {

  private enum Timer {
    CHECK,
    LINGER_ELAPSED
  }

  private static final long MIN_CHECK_DELAY_NANOS = 1_000_000;

  final StallTimer stallTimer;

  /** How the stream has ended, or null while it is open. */
  @Nullable StreamEnd outcome;

  private final Inlet<Object> in;
  private final Outlet<T> out;
  private final OpenStream stream;
  private final Function<Throwable, ProblemDetails> problems;

  ReplyStageLogic(
      FlowShape<Object, T> shape,
      OpenStream stream,
      Function<Throwable, ProblemDetails> problems,
      StreamSettings settings,
      Ticker ticker) {
    super(shape);
    this.in = shape.in();
    this.out = shape.out();
    this.stream = stream;
    this.problems = problems;
    this.stallTimer = settings.newStallTimer(ticker, this::scheduleCheck);
    setHandlers(in, out, new Handler());
  }

  abstract void onElement(Object element);

  abstract void onDemand();

  /** Ends the output of a stream that has completed. */
  abstract void onCompleted();

  /** Writes the problem with which a stream has ended. */
  abstract void onFailed(ProblemDetails problem);

  /** Returns the exception that closes the output after {@link #abortAfter}. */
  abstract Throwable abortCause();

  void onStarted() {}

  /** Called if a check finds that the stream is open and the client has accepted every write. */
  void onIdle() {}

  /** Schedules the next check of the client, and replaces a pending one. */
  void scheduleCheck(long delayNanos) {
    scheduleOnce(Timer.CHECK, Duration.ofNanos(Math.max(delayNanos, MIN_CHECK_DELAY_NANOS)));
  }

  /** Aborts the output after a delay, in which the client can read the problem. */
  final void abortAfter(Duration linger) {
    scheduleOnce(Timer.LINGER_ELAPSED, linger);
  }

  final void fail(Throwable failure) {
    endEarly(StreamEnd.FAILED, problems.apply(failure));
  }

  private void endEarly(StreamEnd end, ProblemDetails problem) {
    if (outcome == null) {
      outcome = end;
      cancel(in);
      onFailed(problem);
    }
  }

  @Override
  public final void preStart() {
    if (!stream.claim()) {
      failStage(new TruncatedResponseException());
      return;
    }
    AsyncCallback<OpenStream.Abort> onAbort =
        createAsyncCallback(reason -> endEarly(reason.end(), reason.problem()));
    stream.setAbortHandler(onAbort::invoke);
    onStarted();
    stallTimer.onWrite(0);
  }

  @Override
  public void postStop() {
    stream.end(outcome == null ? StreamEnd.CANCELLED : outcome);
  }

  @Override
  public final void onTimer(Object key) {
    if (key == Timer.LINGER_ELAPSED) {
      failStage(abortCause());
    } else if (stallTimer.hasStalled(!isAvailable(out))) {
      outcome = StreamEnd.STALLED;
      failStage(new TruncatedResponseException());
    } else if (isAvailable(out) && outcome == null) {
      onIdle();
    }
  }

  private final class Handler extends AbstractInOutHandler {
    @Override
    public void onPush() {
      onElement(grab(in));
    }

    @Override
    public void onPull() {
      onDemand();
    }

    @Override
    public void onUpstreamFinish() {
      if (outcome == null) {
        outcome = StreamEnd.COMPLETED;
        onCompleted();
      }
    }

    @Override
    public void onUpstreamFailure(Throwable failure) {
      OpenStream.Abort abort = stream.abortReason();
      if (abort == null) {
        fail(failure);
      } else {
        // The failure is a consequence of the abort, so the reason for the abort is reported.
        endEarly(abort.end(), abort.problem());
      }
    }
  }
}
