package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The keys that an entity is known not to have, which therefore need no lookup. Only the entity
 * stores its keys, and the primary key rejects its write if a former owner has added one.
 *
 * <p>An entity with few keys holds a hash of each. Any other entity looks up the keys of all
 * waiting calls together. The entity's thread and its lookups take turns, so this class needs no
 * lock.
 */
final class KnownKeys {

  /** The maximum number of hashes, which take 4 bytes each. */
  static final int MAX_HASHES = 4096;

  /** The number of digests that may be read for each query that they would have saved. */
  private static final int DIGESTS_PER_QUERY = 128;

  private static final int BACKOFF_FACTOR = 8;

  private final boolean enabled;

  /** The sorted hashes of all keys of the entity, or null if they are unknown. */
  private int @Nullable [] hashes;

  private int size;
  private Set<KeyId> absent = Set.of();
  private long queries;

  /** The number of queries after which the digests are read. A single call never reads them. */
  private long readAfter = 2;

  /**
   * Creates an instance that knows nothing.
   *
   * @param enabled false for a behavior that may write on behalf of a call that has ended
   */
  KnownKeys(boolean enabled) {
    this.enabled = enabled;
  }

  /** Returns whether the database may contain an entry. */
  boolean mayExist(KeyId id) {
    if (hashes != null) {
      return Arrays.binarySearch(hashes, 0, size, hash(id.digest())) >= 0;
    }
    return absent.isEmpty() || !absent.remove(id);
  }

  /** Records an entry before it is stored. */
  void add(KeyId id) {
    if (!absent.isEmpty()) {
      absent.remove(id);
    }
    if (hashes == null) {
      return;
    }
    int hash = hash(id.digest());
    int index = -Arrays.binarySearch(hashes, 0, size, hash) - 1;
    if (index < 0) {
      return;
    }
    if (size == MAX_HASHES) {
      hashes = null;
      return;
    }
    if (size == hashes.length) {
      hashes = Arrays.copyOf(hashes, Math.min(MAX_HASHES, 2 * size + 2));
    }
    System.arraycopy(hashes, index, hashes, index + 1, size++ - index);
    hashes[index] = hash;
  }

  /** Returns whether a query should include the keys of the waiting calls. */
  boolean readsAhead() {
    return enabled && hashes == null;
  }

  /** Takes over the mutable set of the IDs that a query has not found for the waiting calls. */
  void setAbsent(Set<KeyId> ids) {
    absent = ids;
  }

  /** Counts a query, and returns the number of digests to read now, which is usually 0. */
  int onQuery() {
    if (!readsAhead() || ++queries < readAfter) {
      return 0;
    }
    readAfter *= BACKOFF_FACTOR;
    return (int) Math.min(MAX_HASHES / 2, queries * DIGESTS_PER_QUERY);
  }

  /** Sets the digests of all stored entries. */
  void setAll(List<ByteString> digests) {
    hashes = digests.stream().mapToInt(KnownKeys::hash).sorted().toArray();
    size = hashes.length;
    absent = Set.of();
    queries = 0;
    readAfter = 2 * BACKOFF_FACTOR;
  }

  private static int hash(ByteString digest) {
    return digest.asByteBuffer().getInt();
  }
}
