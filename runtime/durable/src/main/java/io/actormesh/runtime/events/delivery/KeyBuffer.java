package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.StoredEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The consecutive events of one key that are in memory. Not thread-safe. */
final class KeyBuffer {
  private final EventBudget committed;
  private final EventBudget read;
  private final ArrayDeque<StoredEvent> events = new ArrayDeque<>(2);

  /** The number of leading events that count against {@link #read}. */
  private int readCount;

  KeyBuffer(EventBudget committed, EventBudget read) {
    this.committed = committed;
    this.read = read;
  }

  /** Appends the events of a commit, or returns false if they exceed the budget. */
  boolean offerCommitted(List<StoredEvent> more) {
    if (!committed.fits(more)) {
      return false;
    }
    more.forEach(committed::add);
    events.addAll(more);
    return true;
  }

  /** Replaces the content with one or more events from the database. */
  void setRead(List<StoredEvent> page) {
    clear();
    page.forEach(read::add);
    events.addAll(page);
    readCount = page.size();
    read.addPages(1);
  }

  boolean isEmpty() {
    return events.isEmpty();
  }

  long firstSequenceNumber() {
    return events.element().sequenceNumber();
  }

  /** Returns up to {@code count} leading events without removing them. */
  List<StoredEvent> peek(int count) {
    List<StoredEvent> first = new ArrayList<>(Math.min(count, events.size()));
    for (Iterator<StoredEvent> all = events.iterator(); all.hasNext() && first.size() < count; ) {
      first.add(all.next());
    }
    return first;
  }

  void remove(int count) {
    for (int i = 0; i < count; i++) {
      (readCount > 0 ? read : committed).remove(events.remove());
      if (readCount > 0 && --readCount == 0) {
        read.addPages(-1);
      }
    }
  }

  void clear() {
    remove(events.size());
  }
}
