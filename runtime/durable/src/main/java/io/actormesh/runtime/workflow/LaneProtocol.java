package io.actormesh.runtime.workflow;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.lane.FailedPage;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.reminder.BookkeepingReminder;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages for the lanes of a workflow. They belong to the workflow's contract, so its access
 * rules and limits cover them. In the public operations, {@code id} is the name of the lane, which
 * only selects the node that serves the message.
 */
public final class LaneProtocol {
  public sealed interface LaneCommand extends Command {}

  public record GetLane(String id, ActorRef<LaneStatus> replyTo) implements LaneCommand {}

  public record LimitLane(String id, LaneLimits limits, ActorRef<LaneStatus> replyTo)
      implements LaneCommand {}

  public record ResetLaneLimit(String id, ActorRef<LaneStatus> replyTo) implements LaneCommand {}

  public record PauseLane(String id, ActorRef<LaneStatus> replyTo) implements LaneCommand {}

  public record ResumeLane(String id, ActorRef<LaneStatus> replyTo) implements LaneCommand {}

  public record ListFailed(
      String id, Optional<Integer> limit, Optional<String> cursor, ActorRef<FailedPage> replyTo)
      implements LaneCommand {}

  public record RetryFailed(String id, ActorRef<BulkRetry> replyTo) implements LaneCommand {}

  /** The reply to a bulk retry, with the number of instances that it covers. */
  public record BulkRetry(long count) {}

  /**
   * The stored reminder that continues a bulk retry.
   *
   * @param lane the lane, or an empty string for all lanes
   * @param after the ordinal of the last failure that this pass has visited
   * @param upTo the ordinal of the last failure before the request
   * @param pass the number of earlier passes
   */
  public record ContinueRetry(
      String id, String lane, long after, long upTo, int pass, ActorRef<Done> replyTo)
      implements LaneCommand, BookkeepingReminder {}

  /**
   * Retries or cancels an instance only if it is still at the given turn. The reply is its new
   * phase, or empty if it has moved on.
   *
   * @param cancellation the reason for a cancellation, or empty for a retry
   */
  public record ChangeTurn(
      String id, long turn, Optional<String> cancellation, ActorRef<Optional<Phase>> replyTo)
      implements LaneCommand {}

  private LaneProtocol() {}

  static void declare(ServiceContract.Builder<Command> contract) {
    Map.of(
            GetLane.class, "lane-status",
            LimitLane.class, "lane-limit",
            ResetLaneLimit.class, "lane-reset-limit",
            PauseLane.class, "lane-pause",
            ResumeLane.class, "lane-resume",
            ListFailed.class, "lane-failed",
            RetryFailed.class, "lane-retry-failed")
        .forEach((type, name) -> contract.operation(type, it -> it.named(name).idempotent()));
    contract.operation(ContinueRetry.class, operation -> operation.internal().idempotent());
    // A repeated message would report its own change as a conflict.
    contract.operation(ChangeTurn.class, OperationBuilder::internal);
  }
}
