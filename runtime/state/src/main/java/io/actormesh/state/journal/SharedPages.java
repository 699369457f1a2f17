package io.actormesh.state.journal;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.state.ByteBoundedMap;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * The events that one consumer has read from the database, and that the node's other consumers are
 * about to read. Each consumer's own query still decides which events it receives, so an event that
 * was erased, skipped or lost in a failover is never served from here. Thread-safe.
 */
public final class SharedPages {

  /** The age after which a window is read again, because an operator may have edited a payload. */
  private static final long MAX_AGE_NANOS = Duration.ofSeconds(10).toNanos();

  /** The estimated heap size of an event in bytes, without its payload. */
  private static final int EVENT_OVERHEAD = 400;

  /** Consecutive events of one entity. */
  private static final class Window {
    /** Guards the other fields, and is held during a query. */
    final Lock lock = new ReentrantLock();

    final NavigableMap<Long, StoredEvent> events = new TreeMap<>();

    /** The last sequence number that each consumer has read since the latest fetch. */
    final Map<Integer, Long> positions = new HashMap<>();

    long filledAt;
    long bytes;

    void add(StoredEvent event) {
      StoredEvent replaced = events.put(event.sequenceNumber(), event);
      bytes += sizeOf(event) - (replaced == null ? 0 : sizeOf(replaced));
      if (!event.equals(replaced)) {
        // A consumer with lanes reads an event again, so an earlier read does not count.
        positions.clear();
      }
    }

    void removeUpTo(long sequenceNumber) {
      while (!events.isEmpty() && events.firstKey() <= sequenceNumber) {
        bytes -= sizeOf(events.pollFirstEntry().getValue());
      }
    }

    boolean adjoins(long first, long last) {
      return !events.isEmpty() && first <= events.lastKey() + 1 && last >= events.firstKey() - 1;
    }
  }

  private final ByteBoundedMap<String, Window> windows;
  private final long maxWindowBytes;
  private final Ticker ticker;

  SharedPages(long maxBytes, Ticker ticker) {
    this.windows = new ByteBoundedMap<>(maxBytes);
    this.maxWindowBytes = maxBytes / 2;
    this.ticker = ticker;
  }

  private static long sizeOf(StoredEvent event) {
    return (long) event.size() + EVENT_OVERHEAD;
  }

  /**
   * Reads a page for a consumer. Blocks. The queries for one entity take turns, so that consumers
   * which start together fetch a payload once. No application code runs during a turn.
   *
   * @param consumers the number of the entity's consumers on this node
   * @param query reads the page, and may reuse the given events instead of fetching their payloads
   */
  public List<StoredEvent> read(
      String persistenceId,
      int consumerId,
      int consumers,
      Function<NavigableMap<Long, StoredEvent>, List<StoredEvent>> query) {
    Window window = lock(persistenceId);
    try {
      List<StoredEvent> page = query.apply(window.events);
      update(persistenceId, window, page, page.size() - 1, consumerId, consumers);
      return page;
    } finally {
      window.lock.unlock();
    }
  }

  /**
   * Acts like {@link #read} for one query that reads the claimed events of several entities. The
   * consumer will read the events after the first one of each page again.
   *
   * @param query maps the reusable events of each persistence ID to its page, which may be absent
   */
  public Map<String, List<StoredEvent>> readClaimed(
      Collection<String> persistenceIds,
      int consumerId,
      int consumers,
      Function<Map<String, NavigableMap<Long, StoredEvent>>, Map<String, List<StoredEvent>>>
          query) {
    Map<String, Window> locked = new HashMap<>();
    try {
      Map<String, NavigableMap<Long, StoredEvent>> known = new HashMap<>();
      // All threads lock in the same order, which prevents a deadlock.
      for (String id : new TreeSet<>(persistenceIds)) {
        Window window = lock(id);
        locked.put(id, window);
        known.put(id, window.events);
      }
      Map<String, List<StoredEvent>> pages = query.apply(known);
      locked.forEach(
          (id, window) ->
              update(id, window, pages.getOrDefault(id, List.of()), 0, consumerId, consumers));
      return pages;
    } finally {
      locked.values().forEach(window -> window.lock.unlock());
    }
  }

  /** Returns the window of an entity without its expired events. The caller must unlock it. */
  private Window lock(String persistenceId) {
    Window window = windows.getOrAdd(persistenceId, 0, Window::new);
    window.lock.lock();
    if (ticker.nowNanos() - window.filledAt > MAX_AGE_NANOS) {
      window.removeUpTo(Long.MAX_VALUE);
    }
    return window;
  }

  /**
   * Adds a page to its window, and removes the events that every consumer has read.
   *
   * @param lastRead the index of the last event that the consumer will not read again
   */
  private void update(
      String persistenceId,
      Window window,
      List<StoredEvent> page,
      int lastRead,
      int consumerId,
      int consumers) {
    if (!page.isEmpty()) {
      long last = page.get(page.size() - 1).sequenceNumber();
      if (!window.adjoins(page.get(0).sequenceNumber(), last)) {
        window.removeUpTo(Long.MAX_VALUE);
        window.filledAt = ticker.nowNanos();
      }
      page.forEach(window::add);
      window.positions.put(consumerId, page.get(lastRead).sequenceNumber());
    }
    if (window.positions.size() >= consumers) {
      window.removeUpTo(Collections.min(window.positions.values()));
    }
    while (window.bytes > maxWindowBytes) {
      window.removeUpTo(window.events.firstKey());
    }
    // An empty window stays, because other consumers may be waiting for its lock.
    windows.put(persistenceId, window, window.bytes);
  }

  /** Releases the events of an erased entity. */
  void onErased(String persistenceId) {
    windows.remove(persistenceId);
  }
}
