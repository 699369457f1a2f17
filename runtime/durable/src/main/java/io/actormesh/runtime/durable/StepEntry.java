package io.actormesh.runtime.durable;

import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.replay.StepRecord;
import io.actormesh.runtime.replay.StepRow;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * The record of a step, as an entry in the table of idempotency keys. Its owner changes with every
 * write.
 */
final class StepEntry implements StepRow {
  /** The time for which a record outlives the last delivery that has read it. */
  private static final Duration RETENTION = Duration.ofDays(7);

  private final CompletionStage<IdempotencyStore> store;
  private final KeyId id;
  private final RandomGenerator random;

  /** The owner that this object has last seen, or 0 if there was no entry. */
  private volatile long owner;

  StepEntry(
      CompletionStage<IdempotencyStore> store,
      String persistenceId,
      String step,
      RandomGenerator random) {
    this.store = store;
    this.id = new KeyId(persistenceId, MessageFingerprint.ofText("\0step " + step));
    this.random = random;
  }

  @Override
  public CompletionStage<Optional<StepRecord>> read() {
    return store.thenCompose(
        keys ->
            keys.find(List.of(id))
                .thenCompose(
                    found -> {
                      if (found.isEmpty()) {
                        return CompletableFuture.completedFuture(Optional.empty());
                      }
                      KeyEntry entry = found.get(0).entry();
                      owner = entry.owner();
                      return keys.renew(id, RETENTION)
                          .thenApply(renewed -> Optional.of(StepRecord.read(entry.reply())));
                    }));
  }

  @Override
  public CompletionStage<?> write(StepRecord next) {
    // A negative owner marks no extension, and a fingerprint lets an erasure delete the entry.
    KeyEntry entry =
        new KeyEntry(
            id, random.nextLong() | Long.MIN_VALUE, id.digest(), Status.REPLIED, next.toBytes());
    return store
        .thenCompose(
            keys -> owner == 0 ? keys.insert(entry, RETENTION) : keys.replace(owner, entry))
        .thenAccept(
            written -> {
              if (!written) {
                throw new IllegalStateException("Another call of this step has changed its record");
              }
              owner = entry.owner();
            });
  }
}
