package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The query for the pending deliveries of a node's consumers. All methods block.
 *
 * @param local this node's consumers, by name
 * @param isSubscriber returns whether a consumer is a subscription whose subscriber is running. The
 *     hosts of its topic start such a consumer with a delay
 */
record ConsumerTasks(
    ConsumerStore store,
    Map<String, LocalConsumer> local,
    Predicate<String> isSubscriber,
    InstantSource clock) {

  private static final int MAX_KEYS_PER_PARTITION = 1000;

  /**
   * Returns the first pending event of each key, and starts the deliveries that are due. Paused
   * consumers are omitted.
   */
  List<ScheduledTask> poll() {
    List<ScheduledTask> tasks = new ArrayList<>();
    Set<String> unregistered = new HashSet<>(local.keySet());
    List<RegisteredConsumer> all = store.consumers();
    Set<Integer> paused = all.isEmpty() ? Set.of() : store.paused();
    for (RegisteredConsumer consumer : all) {
      String name = consumer.name();
      if (consumer.active()) {
        unregistered.remove(name);
      }
      if (!paused.contains(consumer.id()) && (local.containsKey(name) || isSubscriber.test(name))) {
        tasks.addAll(poll(consumer));
      }
    }
    unregistered.forEach(
        name ->
            tasks.add(ScheduledTask.running("the registration of the consumer '" + name + "'")));
    return tasks;
  }

  private List<ScheduledTask> poll(RegisteredConsumer consumer) {
    BitSet all = new BitSet();
    all.set(0, consumer.source().partitions());
    BitSet due = new BitSet();
    List<ScheduledTask> tasks = new ArrayList<>();
    for (int partition : store.pendingPartitions(consumer, all).stream().toArray()) {
      for (PendingKey key : store.pendingKeys(consumer, partition, "", MAX_KEYS_PER_PARTITION)) {
        ScheduledTask task = toTask(consumer, key);
        tasks.add(task);
        if (task.isDue()) {
          due.set(partition);
        }
      }
    }
    LocalConsumer running = local.get(consumer.name());
    if (running != null && !due.isEmpty()) {
      running.rescan(due);
    }
    return tasks;
  }

  private ScheduledTask toTask(RegisteredConsumer consumer, PendingKey key) {
    long number = key.failure().map(DeliveryFailure::sequenceNumber).orElse(key.first());
    String name =
        "the consumer '" + consumer.name() + "', event " + number + " of key " + key.key();
    return key.failure()
        .map(
            failure ->
                new ScheduledTask(
                    name,
                    failure.nextAttempt(),
                    Duration.between(clock.instant(), failure.nextAttempt()),
                    failure.attempts(),
                    failure.error()))
        .orElseGet(() -> ScheduledTask.running(name));
  }
}
