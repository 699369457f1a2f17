package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.host.refusal.RelayedFailures;

/** Completes a call with an exception that the service has sent to its reply reference. */
final class FailureReplies {

  private FailureReplies() {}

  static void send(HostedCall<?> call, Throwable sent) {
    Throwable cause = RelayedFailures.restore(sent);
    // The client has already recorded the failure of a nested call.
    if (!isRejection(call, cause)
        && !(cause instanceof MeshFailure)
        && StatusError.of(cause) == null) {
      String target = call.context().service() + "/" + call.operation();
      call.instance.exceptions().log("A call to " + target + " failed", cause);
    }
    sendWithoutLog(call, cause);
  }

  static void sendWithoutLog(HostedCall<?> call, Throwable cause) {
    if (isRejection(call, cause)) {
      call.reply(RelayedFailures.toErrorReply(cause));
    } else {
      call.relay(RelayedFailures.ofException(cause, call.handlesEvent()));
    }
  }

  private static boolean isRejection(HostedCall<?> call, Throwable cause) {
    return RelayedFailures.isRejection(cause) || call.binding.replySender().declares(cause);
  }
}
