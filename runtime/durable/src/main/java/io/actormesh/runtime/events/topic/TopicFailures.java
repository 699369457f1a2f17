package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;

/** Describes the failures of calls to a topic's service in terms of the topic. */
public final class TopicFailures {

  private TopicFailures() {}

  static String tooLarge(int bytes) {
    return "The encoded message has "
        + bytes
        + " bytes (expected: at most "
        + Topic.MAX_MESSAGE_BYTES
        + ", the fixed limit of a topic). Store large content elsewhere and publish its ID.";
  }

  /** Returns the description of a topic without an available host, and the fix. */
  public static String notHosted(String topic) {
    return "No available node hosts the topic '"
        + topic
        + "'. Pass the topic to MeshNodeBuilder.host on at least one node, and include it in"
        + " MESH_SERVICES if that is set.";
  }

  static boolean isReplyLost(Throwable failure) {
    return failure instanceof MeshFailure mesh && mesh.code() == FailureCode.REPLY_LOST;
  }

  /** Returns the failure that a publisher receives. */
  static Throwable ofPublish(Throwable failure) {
    if (failure instanceof MeshFailure mesh && mesh.code() == FailureCode.REJECTED) {
      return replace(mesh, FailureCode.INCOMPATIBLE, mesh.detail().message());
    }
    return explain(failure);
  }

  /** Unwraps a failure, and adds the likely cause if the topic could not be found. */
  public static Throwable explain(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    if (!(cause instanceof MeshFailure mesh) || mesh.started() != Started.NO) {
      return cause;
    }
    String hint =
        switch (mesh.code()) {
          case NO_ROUTE, UNKNOWN_SERVICE -> notHosted(mesh.service()) + " ";
          case UNKNOWN_OPERATION ->
              "'" + mesh.service() + "' is a service, not a topic. Rename the topic. ";
          default -> "";
        };
    return hint.isEmpty() ? cause : replace(mesh, mesh.code(), hint + mesh.detail().message());
  }

  /** Returns a one-line description of a failure. */
  public static String describe(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    return cause instanceof MeshFailure ? String.valueOf(cause.getMessage()) : cause.toString();
  }

  private static MeshFailure replace(MeshFailure failure, FailureCode code, String message) {
    FailureDetail old = failure.detail();
    return MeshFailure.of(
        new FailureDetail(
            code,
            old.service(),
            old.operation(),
            message,
            old.attempts(),
            Started.NO,
            old.retryAfterOrNull(),
            old.decisionOrNull(),
            old.limitOrNull()));
  }
}
