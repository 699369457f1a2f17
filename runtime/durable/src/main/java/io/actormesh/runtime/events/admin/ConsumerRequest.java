package io.actormesh.runtime.events.admin;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A request to perform a {@link ConsumerAdmin} operation on a node that has a database. The class
 * and component names are part of the wire format.
 *
 * @param key the entity's key; for {@link Action#PARKED}, the last key of the previous page
 * @param number the page size, the sequence number of the event to skip or retry, or {@link
 *     #WITHOUT_COUNTS}
 * @param workflow the request of {@link Action#WORKFLOW}
 * @param lanes the request of {@link Action#LANES}
 * @param origin the caller to which access rules apply, or null for an operator
 */
public record ConsumerRequest(
    Action action,
    String consumer,
    String key,
    long number,
    @Nullable WorkflowRequest workflow,
    @Nullable LaneRequest lanes,
    @Nullable CallOrigin origin,
    ActorRef<Reply> replyTo)
    implements ControlMessage {

  /** The number with which {@link Action#LIST} omits the counts. */
  static final long WITHOUT_COUNTS = 1;

  /** The methods of {@link ConsumerAdmin}. */
  public enum Action {
    LIST,
    PARKED,
    RETRY,
    SKIP,
    RETIRE,
    PAUSE,
    RESUME,
    REDELIVER,
    REEVALUATE,
    WORKFLOW,
    LANES
  }

  /** The outcome of a request. */
  public enum Status {
    OK,
    /** The request is invalid. */
    INVALID,
    /** The access rules deny the request. */
    FORBIDDEN,
    /** The node or its database failed. */
    FAILED
  }

  /**
   * The reply to any action. Components that the action does not use are empty or zero.
   *
   * @param problem the error message if the status is not {@link Status#OK}
   * @param next the last of {@code keys} if more keys follow
   * @param count the number of retried keys or skipped events
   */
  public record Reply(
      Status status,
      String problem,
      List<ConsumerStatus> consumers,
      List<ParkedKey> keys,
      String next,
      int count,
      WorkflowRequest.@Nullable Reply workflow,
      LaneRequest.@Nullable Reply lanes)
      implements ControlMessage {

    static Reply failure(Status status, String problem) {
      return new Reply(status, problem, List.of(), List.of(), "", 0, null, null);
    }

    static Reply ofConsumers(List<ConsumerStatus> consumers) {
      return new Reply(Status.OK, "", consumers, List.of(), "", 0, null, null);
    }

    static Reply ofKeys(List<ParkedKey> keys, String next) {
      return new Reply(Status.OK, "", List.of(), keys, next, 0, null, null);
    }

    static Reply ofCount(int count) {
      return new Reply(Status.OK, "", List.of(), List.of(), "", count, null, null);
    }

    static Reply ofWorkflow(WorkflowRequest.Reply workflow) {
      return new Reply(Status.OK, "", List.of(), List.of(), "", 0, workflow, null);
    }

    static Reply ofLanes(LaneRequest.Reply lanes) {
      return new Reply(Status.OK, "", List.of(), List.of(), "", 0, null, lanes);
    }
  }
}
