package io.actormesh.testkit;

import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The implementation of {@link MeshCluster#advance}. All methods block. Thread-safe. */
final class MeshTime {

  /** The interval is short, because an advance waits at least once for each of its steps. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final ApplicationClock clock;
  private final Supplier<List<MeshNode>> nodes;
  private final ConditionWait waiter;

  MeshTime(ApplicationClock clock, Supplier<List<MeshNode>> nodes, Duration timeout) {
    this.clock = clock;
    this.nodes = nodes;
    this.waiter = new ConditionWait(timeout, POLL_INTERVAL);
  }

  synchronized void advance(Duration duration, BooleanSupplier outage) {
    new ClockSteps(clock, this::pollTasks, waiter, outage).advance(duration);
    for (MeshNode node : nodes.get()) {
      StartedNode.of(node).schedule().expireTopics(this::passivateAll);
    }
  }

  private List<ScheduledTask> pollTasks() {
    List<MeshNode> running = nodes.get();
    List<ScheduledTask> tasks = new ArrayList<>();
    long before = attempts(running);
    for (MeshNode node : running) {
      try {
        tasks.addAll(StartedNode.of(node).schedule().pollTasks());
      } catch (IllegalStateException e) {
        tasks.add(ScheduledTask.running("a query of " + node.name() + " (" + e.getMessage() + ")"));
      }
    }
    // A delivery during the queries may have added a task that an earlier query has missed.
    if (attempts(running) != before) {
      tasks.add(ScheduledTask.running("a delivery"));
    }
    return tasks;
  }

  private static long attempts(List<MeshNode> running) {
    return running.stream().mapToLong(node -> StartedNode.of(node).schedule().attempts()).sum();
  }

  private void passivateAll(Entities entities) {
    List<String> keys = keysAfter(entities, "");
    while (!keys.isEmpty()) {
      for (String key : keys) {
        waiter.await("the passivation of " + key, entities.passivate(key).toCompletableFuture());
      }
      keys = keysAfter(entities, keys.get(keys.size() - 1));
    }
  }

  private List<String> keysAfter(Entities entities, String after) {
    CompletableFuture<List<String>> page =
        entities.keys(after, Entities.MAX_LIMIT).toCompletableFuture();
    waiter.await("the keys of a topic", page);
    return page.getNow(List.of());
  }
}
