package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.lane.FailedPage;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.workflow.LaneProtocol.BulkRetry;
import io.actormesh.runtime.workflow.LaneProtocol.ListFailed;
import io.actormesh.runtime.workflow.LaneProtocol.RetryFailed;
import io.actormesh.runtime.workflow.PlannedStep;
import io.actormesh.runtime.workflow.ResultPoll;
import io.actormesh.runtime.workflow.StateValue;
import io.actormesh.runtime.workflow.WorkflowProtocol.Cancel;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.GetStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.Retry;
import io.actormesh.runtime.workflow.WorkflowProtocol.SendSignal;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalValue;
import io.actormesh.runtime.workflow.WorkflowProtocol.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client of a {@link Workflow}, on any node of the mesh. Every method is safe to repeat.
 * Thread-safe.
 *
 * @param <S> the type of the state
 */
public final class WorkflowClient<S> {

  private final Workflow<S> workflow;
  private final ServiceClient<Command> client;

  WorkflowClient(Workflow<S> workflow, ServiceClients clients) {
    this.workflow = workflow;
    // The name of a step would admit only one message to each instance.
    this.client =
        (clients instanceof StepContext step ? step.unnamed() : clients)
            .client(workflow.contract());
  }

  /**
   * Starts an instance, unless the ID already has one. The future completes when the start is
   * stored. It fails with {@link io.actormesh.runtime.failure.Rejected} if the existing instance
   * has started with another state.
   */
  public CompletableFuture<WorkflowStatus<S>> start(String id, S state) {
    return startIn(id, state, Optional.empty());
  }

  /**
   * Starts an instance in a lane, as {@link #start(String, Object)} does in the lane {@code
   * default}. The future also fails with {@link io.actormesh.runtime.failure.Rejected} if the
   * existing instance has another lane, or if the workflow has no {@linkplain WorkflowBuilder#lanes
   * lanes}.
   *
   * @param lane 1 to 100 of the characters that an ID can have
   * @throws IllegalArgumentException if the lane's name is invalid
   */
  public CompletableFuture<WorkflowStatus<S>> start(String id, S state, String lane) {
    return startIn(id, state, Optional.of(LaneNames.require(requireNonNull(lane, "lane"))));
  }

  private CompletableFuture<WorkflowStatus<S>> startIn(String id, S state, Optional<String> lane) {
    StateValue value = new StateValue(workflow.stateType().cast(requireNonNull(state, "state")));
    return client
        .<InstanceStatus>askWithStatus(replyTo -> new Start(id, value, lane, replyTo))
        .thenApply(this::typed);
  }

  /**
   * Sends the signal of a step that the builder has added with {@code await}.
   *
   * @throws IllegalArgumentException if the workflow has no such step, or the value has another
   *     type
   */
  public CompletableFuture<SignalOutcome> signal(String id, String name, Object value) {
    SignalValue signal = new SignalValue(stepOf(name, requireNonNull(value, "value")), value);
    return client
        .<SignalReply>ask(replyTo -> new SendSignal(id, signal, replyTo))
        .thenApply(WorkflowClient::outcomeOf);
  }

  private String stepOf(String name, Object value) {
    List<String> signals = new ArrayList<>();
    for (PlannedStep step : workflow.plan().steps()) {
      if (step.work() instanceof PlannedStep.Wait wait) {
        if ((step.name().equals(name) || step.id().equals(name)) && wait.type().isInstance(value)) {
          return step.id();
        }
        signals.add(step.name() + " with " + wait.type().getName());
      }
    }
    throw new IllegalArgumentException(
        "signal: "
            + name
            + " with "
            + value.getClass().getName()
            + " (expected: one of "
            + signals
            + ")");
  }

  private static SignalOutcome outcomeOf(SignalReply reply) {
    if (reply instanceof SignalReply.Accepted) {
      return SignalOutcome.ACCEPTED;
    }
    if (reply instanceof SignalReply.NotStarted) {
      return SignalOutcome.NOT_STARTED;
    }
    return reply instanceof SignalReply.Conflict ? SignalOutcome.CONFLICT : SignalOutcome.TOO_LATE;
  }

  /**
   * Cancels an instance, which then compensates its finished steps. A running step has its outcome
   * first, and an instance whose last step succeeds still completes.
   *
   * <p>A cancellation ends a wait or a delay immediately. Between two attempts, or for a failed
   * instance, it has the first of these results that applies:
   *
   * <ol>
   *   <li>If the step has {@link WorkflowBuilder#giveUpAfter}, that action runs, and the instance
   *       compensates.
   *   <li>If no attempt can have taken effect, the instance compensates.
   *   <li>If neither this step nor an earlier one has a compensation, the instance ends as {@code
   *       ABANDONED}.
   *   <li>Otherwise, the step needs its outcome first. Its schedule continues, and a failed
   *       instance waits until it is retried or resolved.
   * </ol>
   *
   * @return the status after the request, or empty if no instance has the ID
   */
  public CompletableFuture<Optional<WorkflowStatus<S>>> cancel(String id, String reason) {
    return client
        .ask(Cancel::new, id, Optional.of(requireNonNull(reason, "reason")))
        .thenApply(status -> status.map(this::typed));
  }

  /**
   * Restarts the retry schedule of a failed instance, or starts the next retry of a waiting one
   * immediately. It has no effect on any other instance.
   *
   * @return the status after the request, or empty if no instance has the ID
   */
  public CompletableFuture<Optional<WorkflowStatus<S>>> retry(String id) {
    return client.ask(Retry::new, id).thenApply(status -> status.map(this::typed));
  }

  /**
   * Returns a lane of this workflow.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public Lane lane(String name) {
    return new WorkflowLane(client, LaneNames.require(name));
  }

  /**
   * Returns the first page of a lane's failed instances, oldest failure first.
   *
   * @param lane the lane, which is {@code default} in a workflow without lanes
   * @param limit the page size, from 1 to 500
   * @throws IllegalArgumentException if the lane's name is invalid
   */
  public CompletableFuture<FailedPage> failed(String lane, int limit) {
    return failed(lane, limit, "");
  }

  /**
   * Returns a further page of a lane's failed instances. An instance that is retried and fails
   * again moves to the end of the list.
   *
   * @param cursor the {@link FailedPage#next} of the previous page, or an empty string for the
   *     first
   */
  public CompletableFuture<FailedPage> failed(String lane, int limit, String cursor) {
    return client.ask(
        ListFailed::new,
        LaneNames.require(lane),
        Optional.of(limit),
        Optional.of(requireNonNull(cursor, "cursor")));
  }

  /**
   * {@linkplain #retry Retries} each instance of a lane that has failed so far, once. The future
   * completes within a few seconds, and a larger retry then continues in the background, also after
   * a restart. Until it ends, a repeated call starts no other.
   *
   * @param lane the lane, which is {@code default} in a workflow without lanes
   * @return the number of instances that the retry covers, or still covers if it was running
   * @throws IllegalArgumentException if the lane's name is invalid
   */
  public CompletableFuture<Long> retryFailed(String lane) {
    return client.ask(RetryFailed::new, LaneNames.require(lane)).thenApply(BulkRetry::count);
  }

  /** Returns the status, or empty if the instance has not been started or has expired. */
  public CompletableFuture<Optional<WorkflowStatus<S>>> status(String id) {
    return client.ask(GetStatus::new, id).thenApply(status -> status.map(this::typed));
  }

  /**
   * Waits until an instance has finished or failed, without a thread and through failovers. The
   * future fails with {@link java.util.concurrent.TimeoutException} after the timeout, which does
   * not affect the instance, and with {@link java.util.NoSuchElementException} if no instance has
   * the ID. A wait on behalf of a request also fails, like a call, when that request's deadline
   * expires or its caller cancels it.
   */
  public CompletableFuture<WorkflowStatus<S>> result(String id, Duration timeout) {
    CompletableFuture<InstanceStatus> finished =
        ResultPoll.start(client, id, requireNonNull(timeout, "timeout"));
    CompletableFuture<WorkflowStatus<S>> result = finished.thenApply(this::typed);
    var unused = result.whenComplete((status, failure) -> finished.cancel(false));
    return result;
  }

  private WorkflowStatus<S> typed(InstanceStatus status) {
    return new WorkflowStatus<>(status, workflow.stateType());
  }
}
