package io.actormesh.state.journal;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.state.ByteBoundedMap;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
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

  /** Consecutive events of one entity. Its own lock guards it. */
  private static final class Window {
    final NavigableMap<Long, StoredEvent> events = new TreeMap<>();

    /** The last sequence number that each consumer has read. */
    final Map<Integer, Long> positions = new HashMap<>();

    long filledAt;
    long bytes;

    void add(StoredEvent event) {
      StoredEvent replaced = events.put(event.sequenceNumber(), event);
      bytes += sizeOf(event) - (replaced == null ? 0 : sizeOf(replaced));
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
    Window window = windows.getOrAdd(persistenceId, 0, Window::new);
    synchronized (window) {
      long now = ticker.nowNanos();
      if (now - window.filledAt > MAX_AGE_NANOS) {
        window.removeUpTo(Long.MAX_VALUE);
      }
      List<StoredEvent> page = query.apply(window.events);
      if (!page.isEmpty()) {
        long last = page.get(page.size() - 1).sequenceNumber();
        if (!window.adjoins(page.get(0).sequenceNumber(), last)) {
          window.removeUpTo(Long.MAX_VALUE);
          window.filledAt = now;
        }
        page.forEach(window::add);
        window.positions.put(consumerId, last);
      }
      if (window.positions.size() >= consumers) {
        window.removeUpTo(Collections.min(window.positions.values()));
      }
      while (window.bytes > maxWindowBytes) {
        window.removeUpTo(window.events.firstKey());
      }
      // An empty window stays, because other consumers may be waiting for its lock.
      windows.put(persistenceId, window, window.bytes);
      return page;
    }
  }

  /** Releases the events of an erased entity. */
  void onErased(String persistenceId) {
    windows.remove(persistenceId);
  }
}
