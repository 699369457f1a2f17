package io.actormesh.runtime.state;

import java.time.Duration;
import java.util.List;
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
    REJECTED,

    /**
     * A delivery's call has persisted events and then failed. The entry contains the UTF-8 cause.
     */
    FAILED
  }

  /**
   * The record of the first call with a key.
   *
   * @param owner a random number that identifies the execution; only it may change the entry
   * @param fingerprint empty if repeats are not compared with the message; otherwise its hash of 16
   *     bytes, which may be followed by 16 bytes for an identity, or by more for a delivery
   */
  record KeyEntry(KeyId id, long owner, ByteString fingerprint, Status status, ByteString reply) {

    /** The size of the message hash, with which a fingerprint starts. */
    public static final int HASH_BYTES = 16;

    // An owner in this range marks format 2. Modulo OWNER_STEP, it is the size of the extension.
    public static final long MIN_OWNER = 0x2C7E02L << 40;
    public static final long MAX_OWNER = MIN_OWNER + (1L << 40) - 1;
    public static final int OWNER_STEP = 512;

    /** Returns a copy whose random owner has the form of format 2. */
    public KeyEntry inCurrentFormat() {
      long marked = MIN_OWNER + (owner >>> 33) * OWNER_STEP + extension().size();
      return new KeyEntry(id, marked, fingerprint, status, reply);
    }

    public boolean hasCurrentFormat() {
      return owner >= MIN_OWNER && owner <= MAX_OWNER;
    }

    /** Returns the part of the fingerprint that follows the message hash. */
    public ByteString extension() {
      return fingerprint.drop(HASH_BYTES);
    }

    /** Returns whether the erasure of the entity has removed the reply. */
    public boolean isErased() {
      return status == Status.REPLIED && reply.isEmpty();
    }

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
   * supplier runs in the journal's actor, and the write waits for its result.
   */
  void attach(ActorRef actor, Supplier<CompletionStage<List<Write>>> writes);

  void detach(ActorRef actor);

  /** Returns the existing entries among the given ones, which must belong to one entity. */
  CompletionStage<List<Found>> find(List<KeyId> ids);

  /** Returns the digests of at most {@code limit} entries of an entity. */
  CompletionStage<List<ByteString>> digests(String persistenceId, int limit);

  /** Inserts an entry without events. The result is false if the ID already exists. */
  CompletionStage<Boolean> insert(KeyEntry entry, Duration retention);

  /** Sets the status and the reply of an entry, if it still exists with the same owner. */
  CompletionStage<?> update(KeyEntry entry);

  /**
   * Sets the owner and the reply of an entry. The result is false unless it still had the given
   * owner.
   */
  CompletionStage<Boolean> replace(long owner, KeyEntry next);

  /** Restarts the retention time of an entry. */
  CompletionStage<?> renew(KeyId id, Duration retention);

  /** Deletes an entry, if it still has the same owner. */
  CompletionStage<?> delete(KeyEntry entry);

  /** Deletes at most {@code limit} expired entries of any service, and returns their number. */
  CompletionStage<Integer> deleteExpired(int limit);
}
