package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.state.IdempotencyStore.Found;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earlier call of which a request is a repeat. Its steps run one after another, while the
 * entity starts no other call.
 */
final class KeyLookup {

  /**
   * The result of a lookup.
   *
   * @param request the request, with the ID under which it is or will be stored
   * @param first the entry of the earlier call, or null if there is none
   * @param conflict the reason why the request can neither run nor be answered, or null
   */
  record Match(KeyedRequest request, @Nullable KeyEntry first, @Nullable String conflict) {}

  private final Deduplication service;
  private final KeyedRequest request;
  private final Map<KeyId, KeyEntry> entries = new HashMap<>();
  private final Set<KeyId> loaded = new HashSet<>();
  private final Set<KeyId> inProgress = new HashSet<>();

  KeyLookup(Deduplication service, KeyedRequest request) {
    this.service = service;
    this.request = request;
  }

  CompletionStage<Match> run() {
    DeliveryTag tag = request.call().delivery();
    if (tag == null || tag.position() == 0) {
      return byKey();
    }
    if (IdempotencyKeys.isSupplied(request.key())) {
      return new StepLookup(this, service.store(), request, tag).run();
    }
    return byKey()
        .thenCompose(
            match ->
                match.first() != null
                    ? CompletableFuture.completedFuture(match)
                    : new StepLookup(this, service.store(), match.request(), tag).run());
  }

  private CompletionStage<Match> byKey() {
    KeyId id = request.entry().id();
    KeyId own = request.privateId();
    return load(List.of(id, own))
        .thenApply(
            done -> {
              KeyEntry shared = get(id);
              return matchAt(
                  get(own) != null || (shared != null && !request.sharesIdentityWith(shared))
                      ? own
                      : id);
            });
  }

  Match matchAt(KeyId id) {
    return new Match(request.at(id), get(id), null);
  }

  /** Returns a loaded entry, or null if there is none. */
  @Nullable KeyEntry get(KeyId id) {
    return entries.get(id);
  }

  /** Returns whether an entry came from memory, so that it shows no outcome. */
  boolean wasInProgress(KeyId id) {
    return inProgress.contains(id);
  }

  /** Loads entries with one query, and deletes those that no longer prevent a call. */
  CompletionStage<?> load(List<KeyId> ids) {
    List<KeyId> missing = new ArrayList<>();
    for (KeyId id : ids) {
      if (!loaded.add(id)) {
        continue;
      }
      FirstCall running = service.inProgress().get(id);
      if (running == null) {
        missing.add(id);
      } else {
        inProgress.add(id);
        entries.put(id, running.entry());
      }
    }
    return missing.isEmpty()
        ? CompletableFuture.completedFuture(true)
        : service.store().find(missing).thenCompose(this::keepCurrent);
  }

  private CompletionStage<Void> keepCurrent(List<Found> all) {
    List<CompletableFuture<?>> deletions = new ArrayList<>();
    for (Found found : all) {
      if (isObsolete(found)) {
        deletions.add(service.store().delete(found.entry()).toCompletableFuture());
      } else {
        entries.put(found.entry().id(), found.entry());
      }
    }
    return CompletableFuture.allOf(deletions.toArray(CompletableFuture<?>[]::new));
  }

  private boolean isObsolete(Found found) {
    KeyEntry entry = found.entry();
    RecordedCall recorded = RecordedCall.in(entry);
    DeliveryTag tag = request.call().delivery();
    if (recorded != null && tag != null && recorded.belongsTo(tag)) {
      return entry.status() == Status.REJECTED
          && recorded.withoutEvents()
          && recorded.failures() < tag.attempt().failures()
          && hasFailedLastAttempt(entry, recorded, tag);
    }
    if (IdempotencyKeys.isSupplied(request.key())) {
      return false;
    }
    // The longer life of an explicit key applies only to the delivery that has stored it.
    return found.expired()
        || (recorded != null
            && (entry.isErased()
                || request
                    .operation()
                    .hasExpired(
                        Duration.ofMillis(
                            service.clock().millis() - recorded.content().sentMillis()))));
  }

  private boolean hasFailedLastAttempt(KeyEntry entry, RecordedCall recorded, DeliveryTag tag) {
    String text = tag.nested() ? entry.reply().utf8String() : "";
    // The error refers to a call by its step name, which it may have gained since it was stored.
    boolean takenOver =
        tag.named()
            && (entry.id().equals(request.entry().id())
                || (recorded.occurrence() == tag.occurrence()
                    && tag.content().repeats(recorded.content())));
    return tag.attempt().failedBecauseOf(recorded.call(), text)
        || (takenOver && tag.attempt().failedBecauseOf(tag.call(), text));
  }
}
