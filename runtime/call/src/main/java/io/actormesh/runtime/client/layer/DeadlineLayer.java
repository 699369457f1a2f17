package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;

/** The layer that fails a call if its deadline expires before it is sent. */
final class DeadlineLayer implements CallLayer {

  private final Ticker ticker;

  DeadlineLayer(Ticker ticker) {
    this.ticker = ticker;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    if (call.deadlineNanos - ticker.nowNanos() > 0) {
      next.forward(call);
    } else {
      expire(call);
    }
  }

  /** Fails a call whose deadline expired before it was sent. */
  static void expire(Call<?> call) {
    if (!call.isCompleted()) {
      call.fail(
          new DeadlineExceeded(
              call.detail(
                  FailureCode.DEADLINE,
                  Started.NO,
                  "The deadline expired before the call was sent.",
                  null),
              Phase.UNSENT));
    }
  }
}
