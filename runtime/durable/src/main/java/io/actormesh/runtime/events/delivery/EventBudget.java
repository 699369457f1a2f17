package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.StoredEvent;
import java.util.List;

/** A limit on the number and the size of events in memory. Not thread-safe. */
final class EventBudget {
  /** The estimated heap size of an event in bytes, without its payload and key. */
  private static final int OVERHEAD = 200;

  private final int maxEvents;
  private final long maxBytes;
  private int events;
  private long bytes;
  private int pages;

  EventBudget(int maxEvents, long maxBytes) {
    this.maxEvents = maxEvents;
    this.maxBytes = maxBytes;
  }

  static long sizeOf(StoredEvent event) {
    return (long) event.size() + OVERHEAD + event.key().length();
  }

  boolean fits(List<StoredEvent> more) {
    long total = bytes;
    for (StoredEvent event : more) {
      total += sizeOf(event);
    }
    return events + more.size() <= maxEvents && total <= maxBytes;
  }

  boolean isExhausted() {
    return events >= maxEvents || bytes >= maxBytes;
  }

  void add(StoredEvent event) {
    events++;
    bytes += sizeOf(event);
  }

  void remove(StoredEvent event) {
    events--;
    bytes -= sizeOf(event);
  }

  void addPages(int difference) {
    pages += difference;
  }

  /** Returns the number of reads whose events have not all been removed. */
  int pages() {
    return pages;
  }

  int events() {
    return events;
  }

  long bytes() {
    return bytes;
  }
}
