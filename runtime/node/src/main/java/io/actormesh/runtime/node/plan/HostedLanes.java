package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.admin.FailedInstances;
import io.actormesh.runtime.events.admin.LaneRequest;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.lane.FailedPage;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.node.DurableEntityBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.workflow.LaneProtocol.BulkRetry;
import io.actormesh.runtime.workflow.LaneProtocol.ContinueRetry;
import io.actormesh.runtime.workflow.LaneProtocol.GetLane;
import io.actormesh.runtime.workflow.LaneProtocol.LimitLane;
import io.actormesh.runtime.workflow.LaneProtocol.ListFailed;
import io.actormesh.runtime.workflow.LaneProtocol.PauseLane;
import io.actormesh.runtime.workflow.LaneProtocol.ResetLaneLimit;
import io.actormesh.runtime.workflow.LaneProtocol.ResumeLane;
import io.actormesh.runtime.workflow.LaneProtocol.RetryFailed;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The handlers of a workflow's operations on lanes. They use only the database, and never the state
 * of the entity that receives the message.
 *
 * @param node returns the clients of the node, once it is assembled
 */
public record HostedLanes(ServiceContract<Command> contract, Supplier<NodeClients> node) {
  private static final int DEFAULT_PAGE_SIZE = 100;

  /**
   * Returns operations whose calls come from the workflow itself, because the caller has passed its
   * checks.
   */
  public static FailedInstances failedInstances(
      NodeClients node, ServiceContract<Command> contract) {
    ServiceClients self = node.forService(contract.name()).asService();
    return new FailedInstances(
        contract.name(),
        node.consumers(),
        () -> self.client(contract),
        () -> self.reminders(contract),
        node.clock());
  }

  void addTo(DurableEntityBuilder<Command, ?, ?> entity) {
    entity
        .onStateless(
            GetLane.class, GetLane::replyTo, it -> lane(LaneRequest.of(Action.STATUS, it.id())))
        .onStateless(
            LimitLane.class,
            LimitLane::replyTo,
            it -> lane(LaneRequest.limit(it.id(), it.limits())))
        .onStateless(
            ResetLaneLimit.class,
            ResetLaneLimit::replyTo,
            it -> lane(LaneRequest.limit(it.id(), null)))
        .onStateless(
            PauseLane.class, PauseLane::replyTo, it -> lane(LaneRequest.of(Action.PAUSE, it.id())))
        .onStateless(
            ResumeLane.class,
            ResumeLane::replyTo,
            it -> lane(LaneRequest.of(Action.RESUME, it.id())))
        .onStateless(ListFailed.class, ListFailed::replyTo, this::listFailed)
        .onStateless(
            RetryFailed.class,
            RetryFailed::replyTo,
            it ->
                serve(LaneRequest.of(Action.RETRY_FAILED, it.id()))
                    .thenApply(reply -> new BulkRetry(reply.count())))
        .onStateless(
            ContinueRetry.class,
            ContinueRetry::replyTo,
            it -> failedInstances(node.get(), contract).proceed(it));
  }

  private CompletionStage<LaneStatus> lane(LaneRequest request) {
    return serve(request).thenApply(reply -> reply.lanes().get(0));
  }

  private CompletionStage<FailedPage> listFailed(ListFailed list) {
    return serve(
            LaneRequest.page(
                Action.LIST_FAILED,
                list.id(),
                list.cursor().orElse(""),
                list.limit().orElse(DEFAULT_PAGE_SIZE)))
        .thenApply(
            reply ->
                new FailedPage(
                    reply.failed(), Optional.of(reply.next()).filter(next -> !next.isEmpty())));
  }

  private CompletionStage<Reply> serve(LaneRequest request) {
    return request
        .validate()
        .map(problem -> CompletableFuture.<Reply>failedStage(new IllegalArgumentException(problem)))
        .orElseGet(() -> failedInstances(node.get(), contract).serve(request))
        .exceptionallyCompose(
            failure -> CompletableFuture.failedStage(forCaller(StageFailures.unwrap(failure))));
  }

  /** Reports invalid input as {@code MESH-BAD-REQUEST}, instead of as a failure of the service. */
  private Throwable forCaller(Throwable failure) {
    return failure instanceof IllegalArgumentException
        ? MeshFailure.of(
            new FailureDetail(
                FailureCode.BAD_REQUEST,
                contract.name(),
                "lane",
                String.valueOf(failure.getMessage()),
                List.of(),
                Started.YES,
                null))
        : failure;
  }
}
