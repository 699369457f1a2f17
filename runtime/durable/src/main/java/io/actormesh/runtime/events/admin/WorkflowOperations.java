package io.actormesh.runtime.events.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.admin.WorkflowRequest.Action;
import io.actormesh.runtime.events.admin.WorkflowRequest.Reply;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.workflow.LaneProtocol.ChangeTurn;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowProtocol.Attempts;
import io.actormesh.runtime.workflow.WorkflowProtocol.Cancel;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspect;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspection;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.Resolve;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * Serves the {@link WorkflowRequest}s for a workflow on a node that hosts it. Thread-safe.
 *
 * @param consumer the name of the consumer that runs the steps
 */
public record WorkflowOperations(
    String consumer,
    Consumers consumers,
    Supplier<ServiceClient<Command>> clients,
    FailedInstances failed,
    Ticker ticker) {

  private static final Duration CALL_DEADLINE = Duration.ofSeconds(4);

  /**
   * The time after which a page of a list ends, so that it arrives before the request times out.
   */
  private static final Duration PAGE_TIME = Duration.ofSeconds(3);

  /** The number of instances that a list inspects concurrently. */
  private static final int BATCH_SIZE = 16;

  private static final Reply NOT_FOUND = new Reply(List.of(), "", "");

  CompletionStage<Reply> serve(WorkflowRequest request) {
    String id = request.id();
    if (request.isList()) {
      long deadline = ticker.nowNanos() + PAGE_TIME.toNanos();
      boolean onlyStuck = request.action() == Action.LIST_STUCK;
      // The additional ID reveals whether there is a next page.
      return consumers
          .query(
              consumer,
              (store, it) -> store.workflows().ids(it, onlyStuck, id, request.limit() + 1))
          .thenCompose(ids -> page(request, ids, new ArrayList<>(), deadline));
    }
    return inspect(id, request.action() != Action.SHOW && request.failedAt() == null)
        .thenCompose(
            found -> found.map(it -> serve(request, it)).orElse(completedStage(NOT_FOUND)));
  }

  private CompletionStage<Reply> serve(WorkflowRequest request, Inspection instance) {
    String id = request.id();
    Optional<String> mismatch =
        request.step().isEmpty()
            ? Optional.empty()
            : WorkflowReports.mismatch(instance, request.step());
    if (mismatch.isPresent()) {
      String verb =
          switch (request.action()) {
            case RETRY -> "retried";
            case CANCEL -> "canceled";
            default -> "resolved";
          };
      return refuse("Nothing was " + verb + ", because " + mismatch.get());
    }
    Instant failedAt = request.failedAt();
    if (failedAt != null) {
      return WorkflowReports.hasFailedAt(instance, failedAt)
          ? retry(request, instance)
          : refuse(
              "Nothing was retried, because the instance has been retried, resolved or canceled since its failure at "
                  + failedAt);
    }
    return switch (request.action()) {
      case SHOW, LIST, LIST_STUCK ->
          report(id, instance, true).thenApply(WorkflowOperations::replyWith);
      case RETRY ->
          instance.phase() == Phase.FAILED
                  || instance.attempts().flatMap(Attempts::next).isPresent()
              ? retry(request, instance)
              : consumers
                  .change(consumer, ConsumerChange.REEVALUATE, id, 0)
                  .thenCompose(
                      count ->
                          count == 0
                              ? refuse(
                                  "Nothing was retried, because no step of the instance is failing")
                              : report(id, instance, false)
                                  .thenApply(WorkflowOperations::replyWith));
      case CANCEL -> cancel(request, instance);
      case RESOLVE_SUCCEEDED, RESOLVE_REJECTED -> resolve(request, instance.turn());
    };
  }

  private CompletionStage<Reply> retry(WorkflowRequest request, Inspection instance) {
    return changeTurn(request, instance, Optional.empty(), phase -> resume(request.id()));
  }

  private CompletionStage<Reply> cancel(WorkflowRequest request, Inspection instance) {
    String id = request.id();
    Optional<String> reason =
        Optional.of(request.reason().isEmpty() ? "by an operator" : request.reason());
    return request.step().isEmpty()
        ? client()
            .ask(Cancel::new, id, reason)
            .thenCompose(it -> canceled(id, it.map(InstanceStatus::phase).orElse(Phase.RUNNING)))
        : changeTurn(request, instance, reason, phase -> canceled(id, phase));
  }

  private CompletionStage<Reply> canceled(String id, Phase phase) {
    return switch (phase) {
      case COMPLETED -> refuse("The instance has completed, so it cannot be canceled");
      case FAILED ->
          refuse(
              "The cancellation is stored, but the instance stays failed, because its step may have taken effect. Retry the instance, or resolve the step");
      default -> resume(id);
    };
  }

  /** Changes the inspected turn, or checks the request again if the instance has moved since. */
  private CompletionStage<Reply> changeTurn(
      WorkflowRequest request,
      Inspection instance,
      Optional<String> cancellation,
      Function<Phase, CompletionStage<Reply>> afterChange) {
    return client()
        .ask(ChangeTurn::new, request.id(), instance.turn(), cancellation)
        .thenCompose(phase -> phase.map(afterChange).orElseGet(() -> serve(request)));
  }

  private CompletionStage<Reply> resolve(WorkflowRequest request, long turn) {
    boolean succeeded = request.action() == Action.RESOLVE_SUCCEEDED;
    return client()
        .<Done>askWithStatus(
            replyTo -> new Resolve(request.id(), turn, succeeded, request.reason(), replyTo))
        .thenCompose(done -> resume(request.id()))
        .exceptionallyCompose(
            failure ->
                StageFailures.unwrap(failure) instanceof Rejected rejected
                    ? refuse(rejected.detail().message())
                    : CompletableFuture.failedStage(failure));
  }

  /** Ends the backoff after a change, which the instance would otherwise wait for. */
  private CompletionStage<Reply> resume(String id) {
    return consumers
        .retry(consumer, id)
        .thenCompose(count -> inspect(id, true))
        .thenCompose(
            found ->
                found
                    .map(it -> report(id, it, false).thenApply(WorkflowOperations::replyWith))
                    .orElse(completedStage(NOT_FOUND)));
  }

  /**
   * Adds batches to {@code read}, which has an element for each inspected ID, until the page is
   * full.
   */
  private CompletionStage<Reply> page(
      WorkflowRequest request,
      List<String> ids,
      List<Optional<WorkflowReport>> read,
      long deadline) {
    int end = Math.min(Math.min(ids.size(), request.limit()), read.size() + BATCH_SIZE);
    List<CompletableFuture<Optional<WorkflowReport>>> batch =
        ids.subList(read.size(), end).stream()
            .map(id -> summary(id).toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(batch.toArray(CompletableFuture<?>[]::new))
        .thenCompose(
            all -> {
              batch.forEach(each -> read.add(each.getNow(Optional.empty())));
              List<WorkflowReport> reports =
                  read.stream()
                      .flatMap(Optional::stream)
                      .filter(it -> it.stuck() || request.action() == Action.LIST)
                      .toList();
              boolean full =
                  end == request.limit()
                      || ticker.nowNanos() - deadline > 0
                      || reports.stream().mapToInt(WorkflowReports::length).sum()
                          > ConsumerServer.MAX_PAGE_CHARS;
              return full || end == ids.size()
                  ? completedStage(new Reply(reports, end < ids.size() ? ids.get(end - 1) : "", ""))
                  : page(request, ids, read, deadline);
            });
  }

  /** Returns the row of an instance in a list, or empty if it has finished or failed. */
  private CompletionStage<Optional<WorkflowReport>> summary(String id) {
    return inspect(id, true)
        .handle((found, failure) -> failure == null ? summary(id, found) : unavailable(id, failure))
        .thenCompose(row -> row);
  }

  private CompletionStage<Optional<WorkflowReport>> summary(String id, Optional<Inspection> found) {
    return found
        .filter(it -> !it.todo().isEmpty() && it.phase() != Phase.FAILED)
        .map(it -> report(id, it, false).thenApply(Optional::of))
        .orElse(completedStage(Optional.empty()));
  }

  private CompletionStage<Optional<WorkflowReport>> unavailable(String id, Throwable failure) {
    return consumers.query(
        consumer,
        (store, it) ->
            Optional.of(
                WorkflowReports.unavailable(
                    id, store.workflows().progress(it, id), StageFailures.unwrap(failure))));
  }

  private CompletionStage<WorkflowReport> report(String id, Inspection instance, boolean detailed) {
    return consumers.query(
        consumer,
        (store, it) ->
            WorkflowReports.of(
                id,
                instance,
                store.workflows().progress(it, id),
                instance.lane().filter(lane -> store.lanes().isPaused(it, lane)).isPresent(),
                detailed));
  }

  private CompletionStage<Optional<Inspection>> inspect(String id, boolean brief) {
    return client().ask(Inspect::new, id, brief);
  }

  private ServiceClient<Command> client() {
    return Bookkeeping.of(clients.get()).withDeadline(CALL_DEADLINE);
  }

  private static Reply replyWith(WorkflowReport instance) {
    return new Reply(List.of(instance), "", "");
  }

  private static CompletionStage<Reply> refuse(String reason) {
    return completedStage(new Reply(List.of(), "", reason));
  }
}
