package io.actormesh.runtime.state;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.util.ByteString;

/**
 * The stored idempotency keys of deduplicated operations. All methods are thread-safe and do not
 * block. Retention times are measured by the database's clock.
 */
public interface IdempotencyStore {

  /**
   * The primary key of an entry.
   *
   * @param digest the hash of the operation, the caller's scope and the idempotency key
   */
  record KeyId(String persistenceId, ByteString digest) {}

  /** The known outcome of the first call with a key. */
  enum Status {
    /** The entity persisted events while the call was unanswered; they may belong to the call. */
    POSSIBLY_APPLIED,
    /** The call has persisted events, but no reply is stored. */
    APPLIED,
    /** The entry contains the encoded reply. */
    REPLIED,
    /** The entry contains the UTF-8 text of an application error. */
    REJECTED
  }

  /**
   * The record of the first call with a key.
   *
   * @param owner a random number that identifies the execution; only it may change the entry
   * @param fingerprint the hash of the message, or empty if repeats are not compared with it
   */
  record KeyEntry(KeyId id, long owner, ByteString fingerprint, Status status, ByteString reply) {

    public KeyEntry with(Status newStatus, ByteString newReply) {
      return new KeyEntry(id, owner, fingerprint, newStatus, newReply);
    }
  }

  /** The result of a lookup. An expired entry is found until it is deleted. */
  record Found(KeyEntry entry, boolean expired) {}

  /**
   * An entry that commits with an entity's events. The whole write fails if the entry exists with
   * another owner.
   *
   * @param onOutcome receives true after the commit, or false if the write failed or its outcome is
   *     unknown, before the entity learns of the outcome
   */
  record Write(KeyEntry entry, Duration retention, Consumer<Boolean> onOutcome) {}

  /** Returns whether the table is known to exist. Any successful operation establishes this. */
  boolean isReady();

  /**
   * Makes the journal call {@code writes} for each write of an actor, until {@link #detach}. The
   * supplier runs in the journal's actor.
   */
  void attach(ActorRef actor, Supplier<List<Write>> writes);

  void detach(ActorRef actor);

  CompletionStage<Optional<Found>> find(KeyId id);

  /** Inserts an entry without events. The result is false if the ID already exists. */
  CompletionStage<Boolean> insert(KeyEntry entry, Duration retention);

  /** Sets the status and the reply of an entry, if it still exists with the same owner. */
  CompletionStage<?> update(KeyEntry entry);

  /** Restarts the retention time of an entry. */
  CompletionStage<?> renew(KeyId id, Duration retention);

  /** Deletes an entry if it has expired. */
  CompletionStage<?> deleteIfExpired(KeyId id);

  /** Deletes at most {@code limit} expired entries of any service, and returns their number. */
  CompletionStage<Integer> deleteExpired(int limit);
}
