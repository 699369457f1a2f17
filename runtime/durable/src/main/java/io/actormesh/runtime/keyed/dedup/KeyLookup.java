package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.state.IdempotencyStore.Found;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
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
  private final EntityCalls entity;
  private final KeyedRequest request;
  private final Map<KeyId, KeyEntry> entries = new HashMap<>();
  private final Set<KeyId> loaded = new HashSet<>();
  private final Set<KeyId> inProgress = new HashSet<>();

  /** The requests that wait behind this one. Only the first load runs on the entity's thread. */
  private Supplier<List<KeyedRequest>> following;

  KeyLookup(
      Deduplication service,
      EntityCalls entity,
      KeyedRequest request,
      Supplier<List<KeyedRequest>> following) {
    this.entity = entity;
    this.following = following;
    this.service = service;
    this.request = request;
  }

  CompletionStage<Match> run() {
    DeliveryTag tag = positionOf(request);
    if (tag == null) {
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

  /** Returns the tag of a request that has a position in its delivery, or else null. */
  private static @Nullable DeliveryTag positionOf(KeyedRequest request) {
    DeliveryTag tag = request.call().delivery();
    return tag == null || tag.position() == 0 || request.call().idempotencyKey() == null
        ? null
        : tag;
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
      if (running != null) {
        inProgress.add(id);
        running.entries().stream()
            .filter(entry -> entry.id().equals(id))
            .forEach(entry -> entries.put(id, entry));
      } else if (entity.knownKeys().mayExist(id) || !service.store().isReady()) {
        missing.add(id);
      }
    }
    Supplier<List<KeyedRequest>> waiting = following;
    following = List::of;
    if (missing.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    return query(missing, idsOf(entity.knownKeys().readsAhead() ? waiting.get() : List.of()));
  }

  /** Inserts an entry that belongs to no call. */
  CompletionStage<?> insert(KeyEntry entry) {
    entity.knownKeys().add(entry.id());
    return service.store().insert(entry, request.retention());
  }

  private CompletionStage<?> query(List<KeyId> missing, Set<KeyId> ahead) {
    KnownKeys known = entity.knownKeys();

    Set<KeyId> all = new LinkedHashSet<>(missing);
    all.addAll(ahead);
    return service
        .store()
        .find(List.copyOf(all))
        .thenCompose(
            found -> {
              found.forEach(each -> ahead.remove(each.entry().id()));
              if (!ahead.isEmpty()) {
                known.setAbsent(ahead);
              }
              return keepCurrent(
                  found.stream().filter(each -> missing.contains(each.entry().id())).toList());
            })
        .thenCompose(done -> readDigestsIfDue(known));
  }

  /** Returns the IDs that the given requests will look up first. */
  private Set<KeyId> idsOf(List<KeyedRequest> requests) {
    Set<KeyId> ids = new HashSet<>();
    if (requests.isEmpty()) {
      return ids;
    }
    for (KeyedRequest next : requests) {
      DeliveryTag tag = positionOf(next);
      ids.add(next.entry().id());
      ids.add(next.privateId());
      if (tag != null) {
        ids.addAll(new StepLookup(this, service.store(), next, tag).candidates());
      }
    }
    // The query could miss the entry of a call in progress.
    ids.removeIf(service.inProgress()::containsKey);
    entity.pendingIds().forEach(ids::remove);
    return ids;
  }

  private CompletionStage<?> readDigestsIfDue(KnownKeys known) {
    int limit = known.onQuery();
    if (limit == 0) {
      return CompletableFuture.completedFuture(true);
    }
    List<KeyId> pending = entity.pendingIds();
    return service
        .store()
        .digests(request.entry().id().persistenceId(), limit)
        .thenAccept(
            digests -> {
              if (digests.size() < limit) {
                known.setAll(digests);
                pending.forEach(known::add);
              }
            });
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
    String text = tag.nested() ? DeclaredErrors.messageOf(entry.reply().utf8String()) : "";
    // The retry state refers to a call by its step name, which it may have gained since it was
    // stored.
    boolean takenOver =
        tag.named()
            && (entry.id().equals(request.entry().id())
                || (recorded.occurrence() == tag.occurrence()
                    && tag.content().repeats(recorded.content())));
    return tag.attempt().failedBecauseOf(recorded.call(), text)
        || (takenOver && tag.attempt().failedBecauseOf(tag.call(), text));
  }
}
