package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import org.apache.pekko.pattern.StatusReply;

/** The meaning of the exception with which an action has failed. */
enum ActionFailure {
  /** The action has thrown a rejection, and so declares that its own I/O has had no effect. */
  OWN_REJECTION,

  /** The action has passed on the rejection of a call, or its refusal as invalid. */
  CALL_REJECTION,

  /** The action has passed on a rejection that an earlier attempt may have caused. */
  DOUBTFUL_REJECTION,

  /** The action has passed on another failure of a call whose effect is accounted for. */
  CALL_FAILURE,

  /** The exception is unknown, so the action may have had an effect of its own. */
  OTHER;

  /**
   * Classifies an exception.
   *
   * @param recorded whether it is the failure of a call in the attempt's log
   */
  static ActionFailure of(Throwable failure, boolean recorded) {
    if (failure instanceof StatusReply.ErrorMessage) {
      return OWN_REJECTION;
    }
    if (!(failure instanceof MeshFailure mesh)) {
      return OTHER;
    }
    boolean unstarted = mesh.started() == Started.NO;
    if (mesh instanceof Rejected || (unstarted && mesh.code() == FailureCode.BAD_REQUEST)) {
      return CALL_REJECTION;
    }
    if (mesh.code() == FailureCode.STEP_ABANDONED) {
      return DOUBTFUL_REJECTION;
    }
    return recorded || unstarted ? CALL_FAILURE : OTHER;
  }

  boolean isRejection() {
    return this != CALL_FAILURE && this != OTHER;
  }
}
