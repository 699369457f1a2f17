package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Fails a streamed request body if its client uses up its {@link TransferAllowance}. Time counts
 * only while the reader waits for a chunk, so backpressure is never attributed to the client.
 */
final class BodyPace extends FlowStage<ByteString, ByteString> {

  private final TransferAllowance allowance;
  private final RequestClient client;
  private final boolean lines;
  private final BooleanSupplier enforced;

  /**
   * Creates the stage for one body.
   *
   * @param lines whether each complete line restores the allowance, because the client sends events
   *     as they occur
   * @param enforced whether the allowance still applies; once false, it must remain false
   */
  BodyPace(
      TransferAllowance allowance, RequestClient client, boolean lines, BooleanSupplier enforced) {
    this.allowance = allowance;
    this.client = client;
    this.lines = lines;
    this.enforced = enforced;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              Duration wait = allowance.startWaiting();
              // A chunk never brings the expiry closer, so one timer serves many chunks.
              if (!isTimerActive(in) && enforced.getAsBoolean()) {
                scheduleOnce(in, wait);
              }
              pull(in);
            }

            @Override
            public void onPush() {
              ByteString chunk = grab(in);
              allowance.stopWaiting();
              allowance.add(chunk.size());
              if (lines && chunk.indexOf((byte) '\n') >= 0) {
                allowance.reset();
              }
              client.restartTimeout();
              push(out, chunk);
            }
          });
    }

    @Override
    public void onTimer(Object key) {
      if (!hasBeenPulled(in) || !enforced.getAsBoolean()) {
        return;
      }
      long remainingNanos = allowance.remainingWaitNanos();
      if (remainingNanos > 0) {
        scheduleOnce(in, Duration.ofNanos(remainingNanos));
      } else {
        failStage(new InvalidRequestException(BodyProblems.timedOut(allowance.maxPause())));
      }
    }
  }
}
