package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.ingress.connection.FlowStage;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Passes a raw body to its reader within one stream, which saves a handoff between threads for each
 * chunk. After the reader cancels, the rest is discarded up to a limit, because a client that is
 * still sending could otherwise lose its response.
 */
final class RawUpload extends FlowStage<ByteString, ByteString> {
  private final long maxDiscardedBytes;
  private final Duration discardTimeout;
  private final UnaryOperator<Throwable> onFailure;
  private final Runnable onEnd;

  /**
   * Creates the stage.
   *
   * @param onFailure reports a failure of the body, and returns the failure for the reader
   * @param onEnd runs when no more of the body will be read
   */
  RawUpload(
      long maxDiscardedBytes,
      Duration discardTimeout,
      UnaryOperator<Throwable> onFailure,
      Runnable onEnd) {
    this.maxDiscardedBytes = maxDiscardedBytes;
    this.discardTimeout = discardTimeout;
    this.onFailure = onFailure;
    this.onEnd = onEnd;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {
    private long discarded;

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              ByteString chunk = grab(in);
              if (!isClosed(out)) {
                push(out, chunk);
                return;
              }
              discarded += chunk.size();
              if (discarded > maxDiscardedBytes) {
                completeStage();
              } else {
                pull(in);
              }
            }

            @Override
            public void onPull() {
              pull(in);
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              failStage(isClosed(out) ? failure : onFailure.apply(failure));
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              scheduleOnce("discard", discardTimeout);
              if (!hasBeenPulled(in)) {
                pull(in);
              }
            }
          });
    }

    @Override
    public void onTimer(Object key) {
      completeStage();
    }

    @Override
    public void postStop() {
      onEnd.run();
    }
  }
}
