package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.topic.RelayProtocol.HandlerFailed;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.replay.RetryStateCodec;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Carries the retry state of a subscription's handler from its relay to the topic's host. */
final class RelayFailures {
  private RelayFailures() {}

  /** Returns the error with which a relay replies if the handler has failed. */
  static HandlerFailed toError(Throwable failure, RetryRecorder retry) {
    return new HandlerFailed(
        TopicFailures.describe(failure),
        RetryStateCodec.toBytes(retry.state()),
        retry.delay().toMillis());
  }

  /** Records the state in the failure of a call to a relay, and returns the failure to report. */
  static Throwable record(Throwable failure, RetryRecorder retry) {
    if (!(failure instanceof Rejected rejected)) {
      return failure;
    }
    if (rejected.getCause() instanceof HandlerFailed failed) {
      retry.adopt(
          RetryStateCodec.read(ByteBuffer.wrap(failed.getRetryState())),
          Duration.ofMillis(failed.getDelayMillis()));
    } else {
      retry.adopt(RetryState.UNKNOWN, Duration.ZERO);
    }
    return rejected.withError(rejected.detail().message(), null);
  }
}
