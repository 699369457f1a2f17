package io.actormesh.membership.simulation;

import java.util.Arrays;
import java.util.BitSet;

/**
 * One version of Pekko's gossip, without the seen set. It is immutable, and nodes that have the
 * same version share the instance. Processes are identified by {@link Node#index}.
 */
final class GossipState {

  /** The status of a process. A merge keeps the later constant. */
  enum Status {
    UNKNOWN,
    JOINING,
    WEAKLY_UP,
    UP,
    LEAVING,
    EXITING,
    DOWN,
    REMOVED
  }

  /**
   * The state of one process.
   *
   * @param upNumber the rank by age, or zero if the process was never up
   * @param version the process's entry in the vector clock, which also versions its observations
   * @param unreachable the processes that it has marked as unreachable or terminated
   */
  record Entry(Status status, int upNumber, int version, BitSet unreachable, BitSet terminated) {

    Entry with(Status newStatus, int newUpNumber) {
      return new Entry(newStatus, newUpNumber, version, unreachable, terminated);
    }

    Entry merge(Entry other) {
      Entry newer = version >= other.version ? this : other;
      Status merged = status.compareTo(other.status) >= 0 ? status : other.status;
      int lowest = Math.min(upNumber, other.upNumber);
      int number = lowest > 0 ? lowest : Math.max(upNumber, other.upNumber);
      return merged == newer.status && number == newer.upNumber
          ? newer
          : newer.with(merged, number);
    }
  }

  private static final Entry ABSENT = new Entry(Status.UNKNOWN, 0, 0, new BitSet(), new BitSet());
  static final GossipState EMPTY = new GossipState(new Entry[0]);

  private final Entry[] entries;

  /** The processes that have joined and have not been removed. */
  final BitSet members = new BitSet();

  /** The members that are up or leaving. */
  final BitSet voters = new BitSet();

  /** The members that are down or exiting. */
  final BitSet departing = new BitSet();

  /** The members that some member has marked as unreachable or terminated. */
  final BitSet unreachable = new BitSet();

  /** The same, without the observations of members that are down. */
  final BitSet unreachableForConvergence = new BitSet();

  final boolean allUp;

  private GossipState(Entry[] entries) {
    this.entries = entries;
    boolean up = true;
    for (int i = 0; i < entries.length; i++) {
      Status status = entries[i].status();
      if (status != Status.UNKNOWN && status != Status.REMOVED) {
        members.set(i);
        voters.set(i, status == Status.UP || status == Status.LEAVING);
        departing.set(i, status == Status.DOWN || status == Status.EXITING);
        unreachable.or(entries[i].unreachable());
        if (status != Status.DOWN) {
          unreachableForConvergence.or(entries[i].unreachable());
        }
        up &= status == Status.UP;
      }
    }
    unreachable.and(members);
    unreachableForConvergence.and(members);
    this.allUp = up;
  }

  /** Returns a number that exceeds the index of every known process. */
  int size() {
    return entries.length;
  }

  Entry entry(int node) {
    return node < entries.length ? entries[node] : ABSENT;
  }

  Status status(int node) {
    return entry(node).status();
  }

  /** Returns the version in which the author has changed the status of a process. */
  GossipState withStatus(int author, int node, Status status) {
    Entry[] next = copy(Math.max(author, node) + 1);
    int upNumber = next[node].upNumber();
    if (status == Status.UP) {
      for (Entry entry : next) {
        upNumber = Math.max(upNumber, entry.upNumber() + 1);
      }
    }
    next[node] = next[node].with(status, upNumber);
    return changedBy(author, next, next[author].unreachable(), next[author].terminated());
  }

  /** Returns the version in which the author has replaced its observations. */
  GossipState withObservations(int author, BitSet suspects, BitSet terminated) {
    return changedBy(author, copy(author + 1), suspects, terminated);
  }

  private static GossipState changedBy(
      int author, Entry[] next, BitSet suspects, BitSet terminated) {
    Entry own = next[author];
    next[author] = new Entry(own.status(), own.upNumber(), own.version() + 1, suspects, terminated);
    return new GossipState(next);
  }

  /** Returns whether this version contains all changes of the other version. */
  boolean includes(GossipState other) {
    for (int i = 0; other != this && i < other.entries.length; i++) {
      if (other.entries[i].version() > entry(i).version()) {
        return false;
      }
    }
    return true;
  }

  GossipState merge(GossipState other) {
    Entry[] next = copy(other.entries.length);
    Arrays.setAll(next, i -> next[i].merge(other.entry(i)));
    return new GossipState(next);
  }

  private Entry[] copy(int minLength) {
    Entry[] copy = Arrays.copyOf(entries, Math.max(entries.length, minLength));
    Arrays.fill(copy, entries.length, copy.length, ABSENT);
    return copy;
  }
}
