package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.request.TransferAllowance;
import java.time.Duration;

/** The timer that fails a call if its client stalls within a message. Used on the event loop. */
final class MessageTimeout {

  private final GrpcCall call;
  private final TransferAllowance allowance;
  private Runnable cancelTimer;

  private MessageTimeout(GrpcCall call) {
    this.call = call;
    this.allowance = new TransferAllowance(call.settings(), call::nowNanos);
    this.cancelTimer = call.schedule(allowance.startWaiting(), this::onTimer);
  }

  /** Starts the timer, and returns the action that cancels it. */
  static Runnable start(GrpcCall call, InboundMessages messages) {
    MessageTimeout timeout = new MessageTimeout(call);
    messages.onChunk(timeout.allowance::onChunk);
    return () -> timeout.cancelTimer.run();
  }

  private void onTimer() {
    long remainingNanos = allowance.remainingWaitNanos();
    if (remainingNanos <= 0) {
      long millis = call.settings().requests().bodyTimeout().toMillis();
      throw Problems.limit(
          FailureCode.BODY_TIMEOUT,
          "The request message did not arrive within " + millis + " ms.",
          "ingress.body-timeout",
          millis);
    }
    cancelTimer = call.schedule(Duration.ofNanos(remainingNanos), this::onTimer);
  }
}
