package io.actormesh.runtime.events.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.host.actor.PersistenceSetup.Adapter;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Converts stored events as recovery does: it deserializes them, and applies the journal's event
 * adapters and then the behavior's. Thread-safe.
 *
 * <p>A behavior's adapter is shared if the sample keys show that it does not depend on the key.
 * Otherwise, it is obtained by starting the key's behavior in a temporary actor, and cached.
 */
final class EventDecoder {
  private static final int MAX_CACHED_ADAPTERS = 1024;
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

  private final StateDatabase database;
  private final Function<String, CompletionStage<Optional<PersistenceSetup>>> probe;
  private final Optional<Adapter> sample;
  private final boolean shared;

  @GuardedBy("itself") private final Map<String, Optional<Adapter>> byKey =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Optional<Adapter>> eldest) {
          return size() > MAX_CACHED_ADAPTERS;
        }
      };

  /**
   * Creates the decoder of a service.
   *
   * @param samples the configurations of the behaviors of two keys
   * @param probe starts the behavior of a key and returns its configuration
   */
  EventDecoder(
      StateDatabase database,
      List<PersistenceSetup> samples,
      Function<String, CompletionStage<Optional<PersistenceSetup>>> probe) {
    this.database = database;
    this.probe = probe;
    this.sample = samples.get(0).eventAdapter();
    Optional<Adapter> other = samples.get(1).eventAdapter();
    this.shared =
        sample.equals(other)
            || (sample.filter(Adapter::isStateless).isPresent()
                && sample.map(EventDecoder::type).equals(other.map(EventDecoder::type)));
  }

  private static Class<?> type(Adapter adapter) {
    return adapter.target().getClass();
  }

  boolean hasAdapter() {
    return sample.isPresent() || !shared;
  }

  /** Returns the events that a stored event represents. Blocks if the adapter is not cached. */
  List<Object> decode(StoredEvent event) {
    Object payload = event.payload().get();
    if (payload == DeletionMarker.DELETED) {
      return List.of(payload);
    }
    List<Object> stored = database.fromJournal(payload, event.adapterManifest());
    Optional<Adapter> adapter = shared ? sample : adapterOf(event.key());
    if (adapter.isEmpty()) {
      return stored;
    }
    List<Object> events = new ArrayList<>();
    stored.forEach(each -> events.addAll(adapter.get().fromJournal(each, event.adapterManifest())));
    return events;
  }

  @SuppressForbidden("the threads of a consumer may block")
  private Optional<Adapter> adapterOf(String key) {
    synchronized (byKey) {
      if (byKey.containsKey(key)) {
        return byKey.getOrDefault(key, Optional.empty());
      }
    }
    Optional<Adapter> adapter =
        Timers.system()
            .orTimeout(probe.apply(key).toCompletableFuture(), PROBE_TIMEOUT)
            .join()
            .orElseThrow(() -> new IllegalStateException("The key's behavior is not persistent"))
            .eventAdapter();
    synchronized (byKey) {
      byKey.put(key, adapter);
    }
    return adapter;
  }
}
