package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.replay.ReusedNames;
import io.actormesh.runtime.replay.StepRow;
import io.actormesh.runtime.replay.WorkflowStepScope;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Starts the named steps whose outcomes the calling node stores, because their targets do not or
 * because they have a limit. Thread-safe.
 */
final class StoredSteps {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StoredSteps.class);

  final ClientEnvironment.Node node;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /**
   * Returns the row for a persistence ID and a step's ID. It is null if the node has no database.
   */
  volatile @Nullable BiFunction<String, String, StepRow> rows;

  StoredSteps(ClientEnvironment.Node node) {
    this.node = node;
  }

  /**
   * Starts the call of a step, or completes it with the stored outcome.
   *
   * @param replies the stored form of the replies, or null if they have none
   * @param executor the executor for the work that follows a database operation
   */
  <C> void start(
      Call<C> call, DeliveryStep step, @Nullable StepReplies replies, Executor executor) {
    DeliveryCall delivery = call.delivery;
    WorkflowStepScope workflow = workflowStepOf(call);
    BiFunction<String, String, StepRow> table =
        workflow == null ? rows : (source, id) -> workflow.row(id);
    if (workflow != null && step.limit() != null) {
      startUnstored(call, step, "it is part of a workflow. Use giveUpAfter on the workflow's step");
    } else if (replies == null) {
      startUnstored(
          call, step, "it has a stream or an actor reference. Use a call that has neither");
    } else if (delivery == null) {
      startUnstored(
          call, step, "it is not part of a delivery. Use the clients parameter of a handler");
    } else if (table == null) {
      startUnstored(
          call,
          step,
          "this node has no state database. Make the call in an event consumer, or call a deduplicated operation without a limit");
    } else if (workflow != null && step.implicit()) {
      String id =
          DerivedIds.of(
                  call.target.path(),
                  Objects.toString(call.entityKey(), ""),
                  delivery.scoped().content().hashText())
              .toString();
      // The row is in memory, so the calls can start on the action's thread and keep their order.
      new StoredStep<>(this, call, step, replies, workflow.unnamedRow(id), Runnable::run).start();
    } else {
      Claim claim = claim(call, delivery, step);
      if (delivery.scope().conflict() != null) {
        call.fail(
            FailureCode.IDEMPOTENCY_KEY_REUSED, Started.NO, DeliveryScope.AFTER_CONFLICT, null);
        return;
      }
      StepRow row =
          table.apply(delivery.scope().source(), delivery.scope().id() + " " + claim.id());
      new StoredStep<>(this, call, step, replies, row, executor)
          .start(claim.id(), claim.conflict());
    }
  }

  /**
   * The result of reserving a step.
   *
   * @param id the ID of the step within its delivery
   * @param conflict completes with the reason why the call must not use that step, if any
   */
  private record Claim(String id, CompletionStage<Optional<String>> conflict) {}

  private static Claim claim(Call<?> call, DeliveryCall delivery, DeliveryStep step) {
    boolean actor = call.target.protocol() == ActorProtocol.INSTANCE;
    // The key field is unknown while a service has no endpoints, which is when a limit matters.
    boolean perEntity = actor && step.limit() == null;
    String entity = Objects.toString(perEntity ? call.resolveEntityKey() : call.entityKey(), "");
    if (perEntity) {
      call.delivery = new DeliveryCall(delivery.scope(), delivery.scoped(), entity);
    }
    String id = DerivedIds.of(call.target.path(), entity, requireNonNull(step.name())).toString();
    boolean claimed = delivery.scope().tryClaimStep(id, delivery.scoped(), actor);
    if (!claimed && perEntity && call.target.route().endpoints().endpoints().isEmpty()) {
      // The message may be for another entity. DeliveryCall.admit decides once there is an
      // endpoint.
      return new Claim(
          id + delivery.scoped().content().hashText(), completedFuture(Optional.empty()));
    }
    return new Claim(id, ReusedNames.check(delivery.scope(), id, delivery.scoped(), claimed));
  }

  /** Runs a step as an ordinary call, unless that would ignore a limit. */
  void startUnstored(Call<?> call, DeliveryStep step, String reason) {
    if (step.limit() == null) {
      warn(call, reason);
      call.start();
    } else {
      call.fail(
          FailureCode.BAD_REQUEST,
          Started.NO,
          "The step '" + step.name() + "' cannot have a limit, because " + reason,
          null);
    }
  }

  /** Returns the workflow step that makes a call, or null. */
  static @Nullable WorkflowStepScope workflowStepOf(Call<?> call) {
    DeliveryScope scope =
        call.delivery == null
            ? DeliveryScope.forCallFrom(call.parentContext)
            : call.delivery.scope();
    return scope == null ? null : scope.workflowStep();
  }

  /** Warns that a step's outcome is not stored, unless a workflow or the target stores it. */
  void warn(Call<?> call, String reason) {
    String service = call.target.key().service();
    if (workflowStepOf(call) == null
        && !CallIdempotency.isHonoredBySomeEndpoint(call)
        && warned.add(service + reason)) {
      LOG.warn(
          "The outcome of a step that calls {} is not stored, so a redelivery repeats the call: {}.",
          service,
          reason);
    }
  }
}
