package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The parked keys of one group that wait in memory, in the order of their retries. Not thread-safe.
 */
final class RetryQueue {
  /** The number of failed attempts up to which a failure is likely to be transient. */
  static final int RECENT_ATTEMPTS = 8;

  private static final int MAX_NEWEST = 8;

  /** The kinds of retries, in the order of their priority. */
  enum RetryKind {
    /** The first retry of an event. */
    FIRST,
    /** A retry that an operator or a later event has requested. */
    REQUESTED,
    /** Any other retry. Only these are subject to the {@link OutageBackoff}. */
    LATER
  }

  /** A parked key. */
  record Entry(PendingKey pending, RetryQueue queue, RetryKind kind, Instant due) {
    String key() {
      return pending.key();
    }

    DeliveryFailure failure() {
      return pending.failure().orElseThrow();
    }
  }

  private static final Comparator<Entry> BY_DUE_TIME =
      Comparator.comparing(Entry::due).thenComparing(Entry::key);

  final String group;
  final OutageBackoff outage = new OutageBackoff();
  private final Map<String, Entry> entries = new HashMap<>();
  private final Map<RetryKind, NavigableSet<Entry>> kinds = new EnumMap<>(RetryKind.class);

  /**
   * The keys that have begun to fail most recently, newest first. They get every other retry, so
   * that a transient failure ends quickly even among many permanent ones.
   */
  private final Deque<String> newest = new ArrayDeque<>();

  private boolean newestHasTurn;

  RetryQueue(String group) {
    this.group = group;
    for (RetryKind kind : RetryKind.values()) {
      kinds.put(kind, new TreeSet<>(BY_DUE_TIME));
    }
  }

  void onFirstFailure(String key) {
    newest.addFirst(key);
    if (newest.size() > MAX_NEWEST) {
      newest.removeLast();
    }
  }

  void add(Entry entry) {
    entries.put(entry.key(), entry);
    kind(entry.kind()).add(entry);
  }

  void remove(Entry entry) {
    entries.remove(entry.key());
    kind(entry.kind()).remove(entry);
  }

  /** Returns the key that may be retried now without removing it, or null if there is none. */
  @Nullable Entry peek(RetryKind kind, Instant time, long now) {
    if (kind(kind).isEmpty() || (kind == RetryKind.LATER && !outage.allowsRetry(now))) {
      return null;
    }
    Entry first = kind(kind).first();
    if (first.due().isAfter(time)) {
      boolean early =
          kind == RetryKind.LATER
              && outage.allowsEarlyRetry(now)
              && !first.failure().retry().notBefore().isAfter(time);
      return early ? first : null;
    }
    if (kind == RetryKind.FIRST || (kind == RetryKind.LATER && newestHasTurn)) {
      for (String key : newest) {
        Entry entry = entries.get(key);
        if (entry != null
            && entry.kind() == kind
            && entry.failure().attempts() <= RECENT_ATTEMPTS
            && !entry.due().isAfter(time)) {
          return entry;
        }
      }
    }
    return first;
  }

  void onRetry(Entry entry, Instant time, long now) {
    if (entry.kind() == RetryKind.LATER) {
      newestHasTurn = !newestHasTurn;
      outage.onRetry(entry.due().isAfter(time), now);
    }
  }

  /** Returns the key to evict from a kind that has keys, which is the last one to be due. */
  Entry last(RetryKind kind) {
    for (Entry entry : kind(kind).descendingSet()) {
      if (!newest.contains(entry.key())) {
        return entry;
      }
    }
    return kind(kind).last();
  }

  /** Returns whether a new entry has less claim to the room than an existing one. */
  boolean yields(Entry entry, Entry existing) {
    return BY_DUE_TIME.compare(entry, existing) > 0 && !newest.contains(entry.key());
  }

  int size(RetryKind kind) {
    return kind(kind).size();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  private NavigableSet<Entry> kind(RetryKind kind) {
    return Objects.requireNonNull(kinds.get(kind));
  }
}
