package io.actormesh.runtime.entity;

import io.actormesh.runtime.entity.EntityRequest.Reply;
import io.actormesh.runtime.entity.EntityRequest.Status;
import io.actormesh.runtime.entity.verify.ServiceVerification;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.Retainer;
import io.actormesh.runtime.keyed.StuckEntityException;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateDatabase.Erased;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Performs the entity operations of a keyed service on a node that hosts it.
 *
 * @param stored supplies access to the service's stored data; throws if the service stores nothing
 *     in the {@code actormesh.state} database
 * @param blocking the executor for blocking database calls
 * @param nodeName supplies the name of this node
 * @hidden
 */
@ApiStatus.Internal
public record LocalEntities(
    PartitionOwnership ownership,
    Supplier<StoredEntities> stored,
    ServiceVerification verification,
    Executor blocking,
    Supplier<String> nodeName) {

  /** The problem of a reply that asks for the next run of an erasure. */
  static final String ERASURE_CONTINUES =
      "The erasure continues in the background, and the entity is unavailable until it ends";

  CompletionStage<Reply> serve(EntityRequest request) {
    String key = request.key();
    return switch (request.action()) {
      case KEYS -> stored.get().keys(key, request.limit()).thenApply(Reply::ofKeys);
      case EVENTS ->
          stored.get().events(key, request.from(), request.limit()).thenApply(Reply::ofEvents);
      case PASSIVATE -> whileStopped(key, () -> CompletableFuture.completedStage(Reply.ofCount(0)));
      case ERASE ->
          erase(stored.get(), key, new StateDatabase.Handled(request.name(), request.from()));
      case RELEASE_KEYS ->
          whileStopped(key, () -> stored.get().releaseKeys(key).thenApply(Reply::ofCount));
      case VERIFY -> verification.page(key, request.name()).thenApply(Reply::ofVerification);
      case EXPIRE ->
          whileStopped(
              key,
              () -> stored.get().expire(key, request.name()).thenApply(done -> Reply.ofCount(0)));
      case REMINDERS -> stored.get().reminders(key, request.limit()).thenApply(Reply::ofReminders);
      case CANCEL_REMINDER ->
          stored
              .get()
              .cancelReminder(key, request.name())
              .thenApply(found -> Reply.ofCount(found ? 1 : 0));
    };
  }

  private CompletionStage<Reply> erase(
      StoredEntities entities, String key, StateDatabase.Handled handled) {
    return whileStopped(key, () -> entities.erase(key, handled).thenApply(LocalEntities::reply));
  }

  /** Continues an erasure whose caller or node has stopped. */
  CompletionStage<Reply> resumeErasure(String key) {
    return whileStopped(key, () -> stored.get().resumeErasure(key).thenApply(LocalEntities::reply));
  }

  /** Uses the status that makes the sender repeat the request. */
  private static Reply reply(Erased erased) {
    return erased.complete()
        ? Reply.ofCount(erased.rows())
        : Reply.failure(Status.MOVED, ERASURE_CONTINUES).plus(erased.rows());
  }

  private CompletionStage<Reply> whileStopped(String key, Supplier<CompletionStage<Reply>> task) {
    Reply moved = Reply.failure(Status.MOVED, "The key is moving to another node");
    if (!ownership.serves(key)) {
      return CompletableFuture.completedStage(moved);
    }
    Retainer retainer = ownership.retainer(key);
    if (retainer != null) {
      return CompletableFuture.completedStage(
          Reply.failure(Status.MOVED, "The entity is unavailable: " + retainer.reason()));
    }
    // If the key moved while the task was running, the actor on the new node may have recovered its
    // state before the task took effect. The request must then be repeated on that node.
    return ownership
        .whileStopped(key, blocking, task)
        .thenApply(reply -> ownership.serves(key) ? reply : moved.plus(reply.count()))
        .exceptionallyCompose(this::explainStuckEntity);
  }

  private CompletionStage<Reply> explainStuckEntity(Throwable failure) {
    if (!(StageFailures.unwrap(failure) instanceof StuckEntityException stuck)) {
      return CompletableFuture.failedStage(failure);
    }
    return CompletableFuture.completedStage(
        Reply.failure(
            Status.FAILED,
            stuck.getMessage()
                + ". If the handler stays blocked, only a restart of node "
                + nodeName.get()
                + " frees the key"));
  }
}
