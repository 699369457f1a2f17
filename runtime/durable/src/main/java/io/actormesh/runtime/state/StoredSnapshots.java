package io.actormesh.runtime.state;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.List;
import java.util.Optional;

/**
 * The snapshots of entities that are pure functions. Thread-safe. The methods that access the
 * database block, and throw {@link IllegalStateException} if it fails.
 */
public interface StoredSnapshots {

  /** An observer of the snapshots that this node's entities use. It must not block. */
  interface Listener {
    /**
     * Receives a snapshot that an entity has saved or recovers from.
     *
     * @param sequenceNumber 0 if the entity recovers without a snapshot
     */
    void onSnapshot(String service, String key, long sequenceNumber);
  }

  /** A replay of one entity from its first event. One thread at a time may use it. */
  interface Comparison {
    /**
     * Reads one snapshot or folds one page of events. A step that has failed can be repeated.
     *
     * @return the cost in events, of which a large one counts once per KiB
     */
    long advance();

    /** Returns the result, or empty if the replay must advance further. */
    Optional<Verdict> verdict();
  }

  /** The kinds of verdicts. */
  enum Outcome {
    /** The entity has no snapshot that a recovery would use, or was erased during the replay. */
    NO_SNAPSHOT,
    EQUAL,
    DIFFERENT,
    UNVERIFIABLE
  }

  /**
   * The result of a comparison.
   *
   * @param wrong the ascending sequence numbers of the snapshots that differ
   * @param detail the first difference, or the reason why the entity cannot be verified. It
   *     contains no values.
   */
  record Verdict(String persistenceId, Outcome outcome, List<Long> wrong, String detail) {}

  /** Sets the listener of this node. */
  void listen(Listener listener);

  /**
   * Returns the next IDs that have a snapshot, start with {@code prefix} and sort after {@code
   * after}. Only an empty list marks the end.
   */
  List<String> persistenceIds(String prefix, String after);

  /** Returns the sequence number of an entity's latest snapshot, or 0 if it has none. */
  long latest(String persistenceId);

  /** Creates a comparison, without accessing the database. */
  Comparison compare(EntityFunctions<?> functions, String key);

  /**
   * Deletes the wrong snapshots of a verdict, and those that the functions have saved after them.
   * Fails instead if the entity's first event has been deleted in the meantime.
   *
   * @return the number of deleted snapshots
   */
  int discard(Verdict verdict);

  /** Returns the reasons for which this node's entities save no snapshots. Does not block. */
  List<NodeWarning> warnings();
}
