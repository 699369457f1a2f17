package io.actormesh.state.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of prefetched events. The query for an actor's highest sequence number also reads the
 * first page of its events, which Pekko requests shortly afterwards for replay. This class is
 * thread-safe.
 */
final class ReadAhead<R> {

  /**
   * The maximum number of cached pages, which is slightly more than the 50 actors that Pekko
   * recovers concurrently. A limit is needed because Pekko skips the replay for some actors, so
   * their pages are never removed by {@link #take}.
   */
  private static final int MAX_PAGES = 64;

  /**
   * The first page of an actor's events.
   *
   * @param from the sequence number at which the read started
   * @param highest the actor's highest sequence number at the time of the read
   */
  record Page<R>(long from, long highest, List<R> rows) {}

  @GuardedBy("this") private final Map<String, Page<R>> pages = new LinkedHashMap<>();

  synchronized void put(String id, Page<R> page) {
    pages.remove(id);
    if (!page.rows().isEmpty()) {
      pages.put(id, page);
    }
    if (pages.size() > MAX_PAGES) {
      pages.remove(pages.keySet().iterator().next());
    }
  }

  /**
   * Removes the actor's cached page, and returns its rows if they were read for exactly the given
   * range.
   */
  synchronized Optional<List<R>> take(String id, long from, long to) {
    return Optional.ofNullable(pages.remove(id))
        .filter(page -> page.from() == from && page.highest() == to)
        .map(Page::rows);
  }
}
