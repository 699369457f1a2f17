package io.actormesh.state.journal;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.actor.SupervisorNames;
import io.actormesh.runtime.state.ByteBoundedMap;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.ConsumerStore.Listener;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.journal.BatchingJournal.Insert;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.serialization.Serialization;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners for the commits of one actor system. This is a Pekko extension because Pekko, not
 * the mesh, creates the journal. It is thread-safe.
 */
public final class CommitListeners implements Extension {

  private static final Logger LOG = LoggerFactory.getLogger(CommitListeners.class);

  /** The maximum number of entities whose last event is remembered for each listener. */
  private static final int MAX_POSITIONS = 1 << 16;

  private static final AbstractExtensionId<CommitListeners> ID =
      new AbstractExtensionId<>() {
        @Override
        public CommitListeners createExtension(ExtendedActorSystem system) {
          return new CommitListeners();
        }
      };

  private static final class Entry {

    final EventSource source;
    final Listener listener;
    final Map<String, EventPosition> lastReported = new ConcurrentHashMap<>();

    Entry(EventSource source, Listener listener) {
      this.source = source;
      this.listener = listener;
    }
  }

  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  private final SharedPages pages = new SharedPages(ByteBoundedMap.DEFAULT_BYTES, Ticker.system());
  private final Set<String> reportedServices = ConcurrentHashMap.newKeySet();

  public static CommitListeners of(ActorSystem system) {
    return ID.get(system);
  }

  public ConsumerStore.Subscription add(EventSource source, Listener listener) {
    Entry entry = new Entry(source, listener);
    entries.add(entry);
    return () -> entries.remove(entry);
  }

  /** Returns whether a listener receives the events of a persistence ID. */
  boolean includes(String persistenceId) {
    return count(persistenceId) > 0;
  }

  /** Returns the number of listeners that receive the events of a persistence ID. */
  public int count(String persistenceId) {
    int count = 0;
    for (Entry entry : entries) {
      count += isEntity(entry.source, persistenceId) ? 1 : 0;
    }
    return count;
  }

  /** Returns the events that the listeners have recently read from the database. */
  public SharedPages pages() {
    return pages;
  }

  /**
   * Throws if an entity of a consumed service has an ID that the triggers would not recognize. If
   * an entity of another service has such an ID, this method only logs an error, because a new
   * consumer must not stop an unrelated service. The checks at startup miss such an ID only if it
   * does not follow from the service's sample keys.
   */
  void checkPrefix(ActorPath actor, String persistenceId) {
    if (entries.isEmpty()) {
      return;
    }
    String service = SupervisorNames.serviceOf(actor);
    for (Entry entry : entries) {
      EventSource source = entry.source;
      boolean matches = isEntity(source, persistenceId);
      if (!matches && service.equals(source.service())) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The events of %s have consumers, which would not receive the events of the"
                    + " persistence ID '%s' (expected: '%s' followed by the key)",
                service,
                persistenceId,
                source.idPrefix()));
      }
      if (matches
          && !service.isEmpty()
          && !service.equals(source.service())
          && reportedServices.add(service)) {
        LOG.error(
            "The consumers of {} also receive events of {}, whose persistence IDs start with the"
                + " same prefix '{}'. Use PersistenceId.of(type, key) with a different type for"
                + " each service.",
            source.service(),
            service,
            source.idPrefix());
      }
    }
  }

  private static boolean isEntity(EventSource source, String persistenceId) {
    return persistenceId.startsWith(source.idPrefix());
  }

  /** Reports the events of one committed write. Listeners with the same prefix share them. */
  void onCommitted(String persistenceId, List<Insert> rows, Serialization serialization) {
    List<StoredEvent> previous = List.of();
    for (Entry entry : entries) {
      if (isEntity(entry.source, persistenceId)) {
        String key = entry.source.keyOf(persistenceId);
        if (previous.isEmpty() || !previous.get(0).key().equals(key)) {
          boolean shared = count(persistenceId) > 1;
          previous = rows.stream().map(it -> it.row().toEvent(key, serialization, shared)).toList();
        }
        List<StoredEvent> events = previous;
        boolean contiguous = advance(entry, persistenceId, events);
        run(() -> entry.listener.onCommitted(events, contiguous));
      }
    }
  }

  /** Remembers the last event, and returns whether the first one follows the previous report. */
  private static boolean advance(Entry entry, String persistenceId, List<StoredEvent> events) {
    if (entry.lastReported.size() >= MAX_POSITIONS) {
      entry.lastReported.clear();
    }
    StoredEvent first = events.get(0);
    EventPosition previous =
        entry.lastReported.put(persistenceId, events.get(events.size() - 1).position());
    return first.sequenceNumber() == 1
        || new EventPosition(first.sequenceNumber() - 1, first.writer()).equals(previous);
  }

  public void onErased(String persistenceId) {
    pages.onErased(persistenceId);
    for (Entry entry : entries) {
      if (isEntity(entry.source, persistenceId)) {
        entry.lastReported.remove(persistenceId);
        run(() -> entry.listener.onErased(entry.source.keyOf(persistenceId)));
      }
    }
  }

  /** Runs a listener, whose failure must not fail a write that has committed. */
  private static void run(Runnable listener) {
    try {
      listener.run();
    } catch (RuntimeException e) {
      LOG.warn("A commit listener failed. Its events will be read from the database.", e);
    }
  }
}
