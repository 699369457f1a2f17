package io.actormesh.runtime.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node from using one history of its database with knowledge from another. The gate closes
 * when the history changes, and opens when the mesh has discarded that knowledge. After a restart
 * of the server, it opens without a discard if no node has lost a commit. This class is
 * thread-safe.
 */
public final class HistoryGate {

  /**
   * The state of the gate.
   *
   * @param epoch a number that grows whenever this node must discard its knowledge
   * @param history the history that this node has last seen, or null if it must look again
   */
  public record State(long epoch, @Nullable DatabaseHistory history, boolean open) {}

  /**
   * Positions in a server's write-ahead log, which are 0 if unknown.
   *
   * @param recovered the position up to which the server process has taken over earlier commits
   * @param flushed the position up to which the log is durable now
   */
  public record Positions(long recovered, long flushed) {}

  private record Lineage(String database, String system) {}

  @GuardedBy("this") private final Map<Lineage, DatabaseHistory> latest = new HashMap<>();

  private volatile State state = new State(0, null, true);
  private volatile @Nullable Runnable onClosed;
  private volatile CountDownLatch confirmation = new CountDownLatch(0);
  private volatile @Nullable DatabaseHistory used;

  /** The highest durable position that this node has seen in the current history. */
  @GuardedBy("this") private long flushed;

  /** Whether this node has kept its knowledge across the last restart of the server. */
  @GuardedBy("this") private boolean carriedOver;

  /** Sets the action that runs whenever the gate closes. It must not block. */
  public void onClosed(Runnable action) {
    onClosed = action;
  }

  public State state() {
    return state;
  }

  /** Returns the last history for which the gate was open, or null before the first connection. */
  public @Nullable DatabaseHistory used() {
    return used;
  }

  /** Returns the history that has replaced that of a former primary, or empty for any other. */
  public synchronized Optional<DatabaseHistory> successorOf(DatabaseHistory history) {
    return latest.values().stream().filter(known -> known.succeeds(history)).findAny();
  }

  /** Records that a history exists, so that its predecessors are refused from now on. */
  public synchronized void learn(DatabaseHistory history) {
    latest.merge(
        new Lineage(history.database(), history.system()),
        history,
        (known, next) -> known.timeline() > next.timeline() ? known : next);
    DatabaseHistory current = state.history();
    if (current != null && history.succeeds(current)) {
      close(null);
    }
  }

  /** Returns whether this node knows of no lost commit in its current history. */
  public synchronized boolean isIntact() {
    return state.open() || carriedOver;
  }

  /** Waits briefly for the peers to confirm a restart, so that the first statements do not fail. */
  public void awaitConfirmation() {
    try {
      var unused = confirmation.await(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Records the history of a connection. */
  public synchronized void observe(DatabaseHistory history, Positions positions) {
    if (history.isSameAs(state.history())) {
      flushed = Math.max(flushed, positions.flushed());
    } else if (successorOf(history).isEmpty()) {
      DatabaseHistory before = used;
      carriedOver =
          before != null
              && state.open()
              && history.isRestartOf(before)
              && flushed > 0
              && positions.recovered() >= flushed;
      flushed = positions.flushed();
      Runnable coordinator = onClosed;
      if (carriedOver && coordinator != null) {
        // This node has lost no commit, but a peer may have, and would confirm it from memory.
        confirmation = new CountDownLatch(1);
        state = new State(state.epoch(), history, false);
        coordinator.run();
      } else if (before == null || carriedOver) {
        used = history;
        state = new State(state.epoch(), history, true);
      } else {
        close(history);
      }
      learn(history);
    }
  }

  /** Records that a history lacks commits that a peer has seen, and returns the new state. */
  public synchronized State onLossReported(DatabaseHistory history) {
    learn(history);
    if (carriedOver && history.isSameAs(state.history())) {
      close(state.history());
    }
    return state;
  }

  /** Closes the gate if it is still in the given state, because a peer sees another history. */
  public synchronized void distrust(State expected) {
    if (state.equals(expected) && state.history() != null) {
      close(null);
    }
  }

  /** Opens the gate, and returns false instead if it has left the given state. */
  public synchronized boolean open(State expected) {
    if (!state.equals(expected)) {
      return false;
    }
    used = state.history();
    state = new State(state.epoch(), state.history(), true);
    confirmation.countDown();
    return true;
  }

  @GuardedBy("this") private void close(@Nullable DatabaseHistory next) {
    carriedOver = false;
    state = new State(state.epoch() + 1, next, false);
    confirmation.countDown();
    Runnable coordinator = onClosed;
    if (coordinator != null) {
      coordinator.run();
    }
  }
}
