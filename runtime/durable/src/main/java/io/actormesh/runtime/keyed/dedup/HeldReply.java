package io.actormesh.runtime.keyed.dedup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.IdempotencyStore.Found;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.throttle.Limiter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reply of a first call, or its {@link Refusal}, which is sent after it has been stored. This
 * class is thread-safe.
 */
final class HeldReply {

  private final Deduplication service;
  private final KeyedRequest request;
  private final Object message;

  /** Whether the actor cannot modify the message, so that the caller needs no copy. */
  private final boolean unshared;

  /** The entry with the encoded reply, or null if the reply cannot be encoded. */
  private final @Nullable KeyEntry entry;

  @GuardedBy("this") private @Nullable Object duplicate;

  @GuardedBy("this") private boolean sent;

  private volatile boolean permitsFailure;

  HeldReply(Deduplication service, KeyedRequest request, Object message, boolean unshared) {
    this.unshared = unshared;
    this.service = service;
    this.request = request;
    this.message = message;
    this.entry =
        message instanceof Refusal refusal
            ? request.failedEntry(refusal)
            : encode(service, request, message);
  }

  private static @Nullable KeyEntry encode(
      Deduplication service, KeyedRequest request, Object message) {
    try {
      return request
          .operation()
          .withReply(request.entry(), message, request.call().maxReplyBytes());
    } catch (RuntimeException | StackOverflowError e) {
      request.operation().counters().recordUnstoredReply();
      service.warn("encode a reply to a deduplicated call", e);
      return null;
    }
  }

  /** Returns whether this reply already holds a message, which cannot have changed since. */
  boolean isFinalFormOf(Object sent) {
    return unshared && message.equals(sent);
  }

  /**
   * Keeps a second reply, so that it is reported after the first. Returns false if it is too late.
   */
  synchronized boolean addDuplicate(Object second) {
    duplicate = second;
    return !sent;
  }

  /**
   * Returns whether the call may fail, because the stored outcome is a failure or that of another
   * execution.
   */
  boolean permitsFailure() {
    return permitsFailure;
  }

  /**
   * Stores the reply and completes the call. The caller gets the reply even if it cannot be stored.
   *
   * @param committed the entry that has committed with events, or null
   * @param onStored receives the outcome for waiting repeats before the call completes, or null if
   *     there is neither a reply nor an entry
   */
  void storeAndSend(@Nullable KeyEntry committed, Consumer<@Nullable KeyEntry> onStored) {
    KeyEntry outcome = entry == null ? committed : entry;
    var unused =
        store(committed)
            .whenComplete(
                (other, failure) -> {
                  if (failure != null) {
                    request.operation().counters().recordUnstoredReply();
                    service.warn("store a reply to a deduplicated call", failure);
                  } else if (other.isPresent()) {
                    permitsFailure = true;
                    onStored.accept(other.get());
                    request.answerFrom(other.get());
                    return;
                  }
                  onStored.accept(outcome);
                  send();
                });
  }

  /** Writes the entry. The result is the entry of another execution that has committed first. */
  private CompletionStage<Optional<KeyEntry>> store(@Nullable KeyEntry committed) {
    IdempotencyStore store = service.store();
    if (entry != null && committed != null) {
      return entry.equals(committed)
          ? CompletableFuture.completedFuture(Optional.empty())
          : store.update(entry).thenApply(updated -> Optional.empty());
    }
    if (entry == null || !request.operation().storesWithoutEvents(request, entry.status())) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    DeliveryTag tag = request.call().delivery();
    KeyEntry replied = tag == null ? entry : RecordedCall.of(tag, true).addTo(entry);
    KeyEntry pointer = request.pointer();
    CompletionStage<?> pointed =
        pointer == null
            ? CompletableFuture.completedFuture(true)
            : store.insert(pointer, request.retention());
    return pointed
        .thenCompose(done -> store.insert(replied, request.retention()))
        .thenCompose(
            inserted ->
                inserted
                    ? CompletableFuture.completedFuture(List.<Found>of())
                    : store.find(List.of(replied.id())))
        .thenApply(
            found ->
                found.stream()
                    .map(Found::entry)
                    .filter(first -> first.owner() != replied.owner())
                    .findAny());
  }

  /** Returns the entry with the encoded reply, or null if the reply cannot be encoded. */
  @Nullable KeyEntry entry() {
    return entry;
  }

  private void send() {
    if (message instanceof Refusal refusal) {
      permitsFailure = true;
      request.call().fail(refusal, Limiter.Outcome.IGNORED);
    } else {
      Object copy = entry == null || unshared ? null : request.operation().reply(entry);
      request.call().complete(copy == null ? message : copy);
    }
    Object second;
    synchronized (this) {
      sent = true;
      second = duplicate;
    }
    if (second != null) {
      request.call().complete(second);
    }
  }
}
