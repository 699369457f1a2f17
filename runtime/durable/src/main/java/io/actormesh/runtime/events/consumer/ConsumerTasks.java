package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.LaneStore.Snapshot;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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

  /** The step in which the clock approaches the expiry of a crashed node's claims. */
  private static final Duration EXPIRY_STEP = Duration.ofSeconds(5);

  /**
   * Returns the first pending event of each key, and starts the deliveries that are due. Paused
   * consumers and lanes are omitted.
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

  /** Returns whether a consumer has work outside its paused lanes. */
  boolean isBehind(RegisteredConsumer consumer) {
    long before = attemptsIfIdle(consumer);
    Map<String, Snapshot> lanes = new HashMap<>();
    for (int partition : pendingPartitions(consumer)) {
      // The first key usually decides.
      for (int limit : new int[] {1, MAX_KEYS_PER_PARTITION}) {
        List<PendingKey> keys = store.pendingKeys(consumer, partition, "", limit);
        if (keys.isEmpty()
            || !keys.stream().allMatch(key -> isPaused(laneOf(consumer, key, lanes)))) {
          return true;
        }
      }
    }
    return !lanes.isEmpty() && wasActive(consumer, before);
  }

  private List<ScheduledTask> poll(RegisteredConsumer consumer) {
    long before = attemptsIfIdle(consumer);
    BitSet due = new BitSet();
    Map<String, Snapshot> lanes = new HashMap<>();
    Set<String> dueLanes = new HashSet<>();
    List<ScheduledTask> tasks = new ArrayList<>();
    for (int partition : pendingPartitions(consumer)) {
      for (PendingKey key : store.pendingKeys(consumer, partition, "", MAX_KEYS_PER_PARTITION)) {
        Snapshot lane = laneOf(consumer, key, lanes);
        if (isPaused(lane)) {
          continue;
        }
        ScheduledTask task =
            lane == null ? toTask(consumer, key) : inLane(toTask(consumer, key), lane);
        tasks.add(task);
        if (task.isDue()) {
          due.set(partition);
          key.lane().ifPresent(dueLanes::add);
        }
      }
    }
    if (!lanes.isEmpty() && wasActive(consumer, before)) {
      tasks.add(
          ScheduledTask.running("an attempt in a lane of the consumer '" + consumer.name() + "'"));
    }
    LocalConsumer running = local.get(consumer.name());
    if (running != null && !due.isEmpty()) {
      running.rescan(due);
      running.onNudged(List.copyOf(dueLanes), List.of());
    }
    return tasks;
  }

  private int[] pendingPartitions(RegisteredConsumer consumer) {
    BitSet all = new BitSet();
    all.set(0, consumer.source().partitions());
    return store.pendingPartitions(consumer, all).stream().toArray();
  }

  private @Nullable Snapshot laneOf(
      RegisteredConsumer consumer, PendingKey key, Map<String, Snapshot> known) {
    return key.lane()
        .map(name -> known.computeIfAbsent(name, lane -> store.lanes().snapshot(consumer, lane)))
        .orElse(null);
  }

  private static boolean isPaused(@Nullable Snapshot lane) {
    return lane != null && lane.paused() && lane.running() == 0 && lane.waiting() > 0;
  }

  private long attemptsIfIdle(RegisteredConsumer consumer) {
    LocalConsumer running = local.get(consumer.name());
    return running == null ? 0 : running.attemptsIfIdle();
  }

  /** Returns whether this node may have held a claim since it has read {@code before}. */
  private boolean wasActive(RegisteredConsumer consumer, long before) {
    return before < 0 || before != attemptsIfIdle(consumer);
  }

  /**
   * Delays a task until its lane permits it. A node that holds one of the lane's claims reports
   * itself as active, so the other nodes assume that the claims are those of a crashed node.
   */
  private ScheduledTask inLane(ScheduledTask task, Snapshot lane) {
    Instant now = clock.instant();
    Instant permitted =
        lane.running() > 0 ? now.plus(EXPIRY_STEP) : lane.waiting() > 0 ? lane.permittedAt() : now;
    Instant due = permitted.isAfter(task.due()) ? permitted : task.due();
    return new ScheduledTask(
        task.name(), due, Duration.between(now, due), task.failures(), task.error());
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
