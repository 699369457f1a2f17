package io.actormesh.runtime.state;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The snapshots of entities that are pure functions. Thread-safe. The methods that access the
 * database block, and throw {@link IllegalStateException} if it fails.
 */
public interface StoredSnapshots {

  /** The verifier of the snapshots that this node's entities use. It must not block. */
  interface Listener {
    /** Returns the clearance of a snapshot, or empty if the entity must replay its events. */
    CompletionStage<Optional<Clearance>> onRecovery(String service, Candidate snapshot);

    /**
     * Receives a snapshot that an entity has saved from a verified state.
     *
     * @param sequenceNumber 0 if the entity instead recovers without a snapshot
     */
    void onSnapshot(String service, String key, long sequenceNumber);

    /** Returns the name of the running code, or an empty string if the service is not verified. */
    CompletionStage<String> code(String service, EntityFunctions<?> functions);
  }

  /**
   * A snapshot from which an entity is about to recover.
   *
   * @param created its timestamp, which distinguishes it from one after an erasure
   * @param code the name of the code that has computed or verified it, or an empty string
   */
  record Candidate(
      EntityFunctions<?> functions, String key, long sequenceNumber, long created, String code) {}

  /** The permission to recover from a snapshot. */
  interface Clearance {
    /**
     * Returns the code to name in the snapshots that continue this one, or an empty string while it
     * is not verified.
     */
    String code();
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
   * @param latestIsWrong whether the snapshot that a recovery would use differs
   * @param repeatable false if two replays have yielded different states
   */
  record Verdict(
      String persistenceId,
      Outcome outcome,
      List<Long> wrong,
      String detail,
      boolean latestIsWrong,
      boolean repeatable) {
    /** Returns a verdict without a wrong snapshot. */
    public static Verdict of(String persistenceId, Outcome outcome, String detail) {
      return new Verdict(persistenceId, outcome, List.of(), detail, false, true);
    }
  }

  /** Sets the listener of this node, unless its journal cannot be verified. */
  void listen(Listener listener);

  /**
   * Returns the next IDs that have a snapshot, start with {@code prefix} and sort after {@code
   * after}. Only an empty list marks the end.
   */
  List<String> persistenceIds(String prefix, String after);

  /** Returns the sequence number of an entity's latest snapshot, or 0 if it has none. */
  long latest(String persistenceId);

  /** Creates a comparison, without accessing the database. */
  Comparison compare(EntityFunctions<?> functions, String key, StateComparison.Scope scope);

  /**
   * Deletes the wrong snapshots of a verdict, and those that the functions have saved after them.
   * Fails instead if the entity's first event has been deleted in the meantime.
   *
   * @return the number of deleted snapshots
   */
  int discard(Verdict verdict);

  /**
   * Deletes like {@link #discard}, but keeps the snapshots of an {@code EventSourcedBehavior}. Its
   * deletion of the events that they replace may still be pending.
   */
  void discardOwn(Verdict verdict);

  /** Records the code that has verified a snapshot, if that still exists. */
  void markVerified(Candidate snapshot, String code);

  /**
   * Returns the reasons for which this node's entities have not saved their states. Does not block.
   */
  List<NodeWarning> warnings();
}
