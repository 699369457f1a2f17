package io.actormesh.benchmarks.events;

import static io.actormesh.benchmarks.events.EventsBenchmark.print;
import static io.actormesh.benchmarks.events.EventsBenchmark.scaled;

import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Measures the time and the live heap with which a consumer works off a backlog. A node without the
 * consumer writes the backlog, one event per command, and is then replaced by a node with the
 * consumer. The number of keys grows with the backlog.
 */
final class Backlog {

  private static final String PENDING_TABLE = "actormesh_pending";
  private static final int EVENTS_PER_KEY = 10;
  private static final int WRITES_IN_FLIGHT = 256;
  private static final int HEAP_SAMPLES = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private Backlog() {}

  static void measure(EventStore store) throws Exception {
    print(
        "%-12s %10s %10s %14s %16s %14s",
        "backlog", "keys", "seconds", "events/s", "live heap, MiB", "when idle");
    for (int keys : List.of(scaled(10_000), scaled(100_000))) {
      store.reset();
      // The first start registers the consumer, so that all later events are pending for it.
      AccountNode.start(store, event -> {}).close();
      write(store, keys);
      workOff(store, keys);
    }
  }

  private static void write(EventStore store, int keys) throws InterruptedException {
    // Passivation keeps the 100,000 entities from filling the heap.
    Map<String, Object> settings = Map.of("actormesh.keyed.max-actors", 5_000);
    try (MeshNode node = AccountNode.builder(store, settings).start()) {
      ServiceClient<Account.Command> accounts = node.asService().client(Account.CONSUMED);
      Semaphore permits = new Semaphore(WRITES_IN_FLIGHT);
      for (int key = 0; key < keys; key++) {
        permits.acquire();
        var unused = fill(accounts, key).whenComplete((done, failure) -> permits.release());
      }
      permits.acquire(WRITES_IN_FLIGHT);
    }
  }

  private static CompletionStage<?> fill(ServiceClient<Account.Command> accounts, int key) {
    CompletionStage<?> writes = CompletableFuture.completedFuture(true);
    for (int i = 0; i < EVENTS_PER_KEY; i++) {
      writes = writes.thenCompose(previous -> AccountNode.deposit(accounts, key));
    }
    return writes;
  }

  private static void workOff(EventStore store, int keys) throws Exception {
    long events = store.countRows("event_journal WHERE persistence_id LIKE 'consumed|%'");
    LongAdder handled = new LongAdder();
    AtomicLong firstNanos = new AtomicLong();
    MeshNode node =
        AccountNode.start(
            store,
            event -> {
              if (firstNanos.get() == 0) {
                firstNanos.compareAndSet(0, System.nanoTime());
              }
              handled.increment();
            });
    try (node) {
      double maxHeap = 0;
      long pausedNanos = 0;
      for (int sample = 1; sample <= HEAP_SAMPLES; sample++) {
        long threshold = events * sample / (HEAP_SAMPLES + 1);
        await(() -> handled.sum() >= threshold);
        long beforeNanos = System.nanoTime();
        maxHeap = Math.max(maxHeap, liveHeapMebibytes());
        pausedNanos += System.nanoTime() - beforeNanos;
      }
      awaitAcknowledged(store, () -> handled.sum() >= events);
      double seconds = (System.nanoTime() - firstNanos.get() - pausedNanos) / 1e9;
      print(
          "%-,12d %,10d %10.1f %,14.0f %16.1f %14.1f",
          events, keys, seconds, events / seconds, maxHeap, liveHeapMebibytes());
    }
  }

  /** Runs a full GC, whose pause the caller subtracts from the measured time. */
  private static double liveHeapMebibytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getCollectionUsage() != null)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
            .sum()
        / (1024.0 * 1024);
  }

  /** Waits until the handler has received all events and the database has no pending rows. */
  static void awaitAcknowledged(EventStore store, BooleanSupplier handled)
      throws InterruptedException {
    await(handled);
    await(
        () -> {
          try {
            return store.countRows(PENDING_TABLE) == 0;
          } catch (SQLException failure) {
            throw new IllegalStateException(failure);
          }
        });
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("The consumer has not caught up after " + TIMEOUT);
      }
      Thread.sleep(10);
    }
  }
}
