package io.actormesh.state.consumer;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.consumer.JdbcWorkflowIndex.Runner;
import io.actormesh.state.journal.CommitListeners;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads pending events, and fetches each payload once for all consumers on this node. A retry never
 * shares its event, because an operator may have repaired it. All methods block.
 */
final class SharedReads {

  private final PendingEvents events;
  private final CommitListeners listeners;
  private final Runner runner;

  SharedReads(PendingEvents events, CommitListeners listeners, Runner runner) {
    this.events = events;
    this.listeners = listeners;
    this.runner = runner;
  }

  /** Implements {@link ConsumerStore#events}. */
  List<StoredEvent> page(RegisteredConsumer consumer, String key, EventPosition after, int limit) {
    String id = consumer.source().persistenceId(key);
    int consumers = listeners.count(id);
    if (consumers < 2) {
      return runner.run(it -> events.read(it, consumer, key, after, limit, null));
    }
    return listeners
        .pages()
        .read(
            id,
            consumer.id(),
            consumers,
            known -> runner.run(it -> events.read(it, consumer, key, after, limit, known)));
  }

  /** Implements {@link ConsumerStore#eventForRetry}. */
  List<StoredEvent> retry(RegisteredConsumer consumer, String key) {
    return runner.run(it -> events.read(it, consumer, key, EventPosition.START, 1, null));
  }

  /** Implements {@link LaneStore#events}. */
  Map<String, List<StoredEvent>> claimed(RegisteredConsumer consumer, List<PendingKey> keys) {
    EventSource source = consumer.source();
    int consumers = listeners.count(source.idPrefix());
    List<String> shared =
        keys.stream()
            .filter(pending -> consumers > 1 && pending.failure().isEmpty())
            .map(pending -> source.persistenceId(pending.key()))
            .toList();
    Map<String, List<StoredEvent>> byKey = new HashMap<>();
    listeners
        .pages()
        .readClaimed(
            shared,
            consumer.id(),
            consumers,
            known -> runner.run(it -> events.readSmall(it, source, keys, known)))
        .forEach((id, page) -> byKey.put(source.keyOf(id), page));
    return byKey;
  }
}
