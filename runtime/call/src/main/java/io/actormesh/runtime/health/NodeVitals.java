package io.actormesh.runtime.health;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import io.actormesh.runtime.time.Timers;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Monitors the JVM for pauses, a full heap, starved thread pools, blocked event loops and stuck
 * handlers. The monitor runs on the scheduler's thread, so it does not depend on the threads that
 * it observes, and needs no wake-up of its own. Each problem is logged once and is reported as a
 * warning and a metric.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class NodeVitals implements AutoCloseable {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(NodeVitals.class);

  private static final Duration PERIOD = Duration.ofMillis(250);
  private static final long PERIOD_NANOS = PERIOD.toNanos();

  private final Ticker ticker;
  private final List<GarbageCollectorMXBean> collectors = stopTheWorldCollectors();
  private final PauseDetector pauseDetector;
  private final Supplier<List<WatchedThreads>> pools;
  private final HostDispatchers dispatchers;
  private final StuckHandlers stuckHandlers =
      new StuckHandlers(text -> LOG.warn("{}", text), text -> LOG.info("{}", text));
  private final Optional<OverdueFunctions> overdueFunctions;
  private final Timers.Timer polling;
  private volatile List<StarvedPoolDetector> poolDetectors = List.of();
  private List<WatchedThreads> watchedPools = List.of();
  private final HeapPressure heap = new HeapPressure();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean hadHandlers;
  private long heapCollections;
  private boolean heapLogged;
  private long lastNanos;

  /**
   * Creates a monitor and starts it.
   *
   * @param beat the timers of {@link Timers#onBeat}
   * @param pools returns the current thread pools, which are identified by their names and
   *     executors
   */
  public NodeVitals(
      Timers beat, Supplier<List<WatchedThreads>> pools, HostDispatchers dispatchers) {
    this.ticker = beat;
    this.lastNanos = ticker.nowNanos();
    this.pauseDetector = new PauseDetector(PERIOD_NANOS, lastNanos, totalGcNanos());
    this.pools = pools;
    this.dispatchers = dispatchers;
    this.overdueFunctions =
        dispatchers
            .limits()
            .interruptAfter()
            .map(after -> new OverdueFunctions(after, text -> LOG.warn("{}", text)));
    updateDetectors();
    Sampler.retainThread();
    this.polling = beat.scheduleWithFixedDelay(PERIOD, PERIOD, this::poll);
  }

  private void poll() {
    try {
      long now = ticker.nowNanos();
      // The elapsed time is capped at two periods. A longer delay means that the whole JVM was
      // paused, which must not be counted as thread pool starvation.
      long elapsedNanos = Math.min(now - lastNanos, 2 * PERIOD_NANOS);
      lastNanos = now;
      pauseDetector.poll(now, totalGcNanos());
      updateDetectors();
      poolDetectors.forEach(detector -> detector.poll(elapsedNanos));
      if (hadHandlers || dispatchers.watchdog().isAnyRunning()) {
        // Interrupting a handler can block, which must not delay the timers of the lease.
        Sampler.execute(this::pollHandlers);
      }
      pollHeap();
    } catch (RuntimeException e) {
      LOG.error("Failed to check for JVM pauses and starved thread pools", e);
    }
  }

  private void pollHeap() {
    long collections = heap.collections();
    if (collections == heapCollections) {
      return;
    }
    heapCollections = collections;
    Optional<String> warning = heap.warning();
    if (!heapLogged && warning.isPresent()) {
      LOG.warn("{} Look for a memory leak, or raise -Xmx.", warning.get());
    }
    heapLogged = warning.isPresent() || (heapLogged && heap.retainedRatio() > 0.8);
  }

  /** Returns a warning if the heap stays nearly full. */
  public List<String> heapWarnings() {
    return heap.warning().stream().toList();
  }

  private void pollHandlers() {
    try {
      List<RunningHandler> running = dispatchers.watchdog().running();
      hadHandlers = !running.isEmpty();
      update(running, ticker.nowNanos());
    } catch (RuntimeException e) {
      LOG.error("Failed to check for stuck handlers", e);
    }
  }

  private void update(List<RunningHandler> running, long nowNanos) {
    List<RunningHandler> stuck = running.stream().filter(RunningHandler::isStuck).toList();
    dispatchers.replaceStuckThreads(stuck);
    stuckHandlers.update(stuck, nowNanos);
    overdueFunctions.ifPresent(
        each -> each.update(running, dispatchers.exhaustedLanes().keySet(), nowNanos));
  }

  /** Returns the problems that only a restart of the node can resolve. */
  public List<String> livenessFailures() {
    return overdueFunctions.map(OverdueFunctions::livenessFailures).orElse(List.of());
  }

  public StuckHandlers stuckHandlers() {
    return stuckHandlers;
  }

  /** Adds detectors for new pools and removes those of pools that no longer exist. */
  private void updateDetectors() {
    List<WatchedThreads> current = pools.get();
    if (current.equals(watchedPools)) {
      return;
    }
    watchedPools = List.copyOf(current);
    Map<List<?>, StarvedPoolDetector> existing = new HashMap<>();
    poolDetectors.forEach(detector -> existing.put(keyOf(detector.threads()), detector));
    poolDetectors =
        current.stream()
            .map(
                pool -> existing.computeIfAbsent(keyOf(pool), key -> new StarvedPoolDetector(pool)))
            .toList();
  }

  private static List<?> keyOf(WatchedThreads pool) {
    return List.of(pool.name(), pool.executors());
  }

  /** Returns one message for each current pause or starved thread pool. */
  public List<String> warnings() {
    return Stream.concat(
            pauseDetector.warning().stream(),
            poolDetectors.stream().flatMap(detector -> detector.warning().stream()))
        .toList();
  }

  /** Writes the metrics of pauses, thread pools and stuck handlers. */
  public void writeMetrics(MetricWriter out) {
    out.counter(
        "mesh_node_stood_still_seconds",
        "Total duration of JVM pauses of at least 100 ms, caused for example by garbage collection or CPU starvation.",
        pauseDetector.pausedNanos() / 1e9);
    out.gauge(
        "mesh_node_heap_retained_ratio",
        "Part of the old generation that remained in use after the last collection.",
        heap.retainedRatio());
    out.gauge(
        "mesh_node_direct_memory_bytes",
        "Direct memory that Netty's buffer pool has allocated, which the JVM's buffer metrics can miss.",
        (double) ResourceLimits.usedDirectMemory());
    out.gauge(
        "mesh_node_direct_memory_limit_bytes",
        "Maximum direct memory (`-XX:MaxDirectMemorySize`).",
        (double) ResourceLimits.ofJvm().direct());
    Map<String, Double> waits = new TreeMap<>();
    poolDetectors.forEach(detector -> waits.put(detector.name(), detector.waitedNanos() / 1e9));
    out.gauges(
        "mesh_node_threads_busy_seconds",
        "Time for which a thread pool has been too busy to start a new task.",
        "threads",
        waits);
    overdueFunctions.ifPresent(each -> each.writeMetrics(out));
    // Keys and stacks are omitted, because metrics are served without authentication.
    for (StuckHandlerCount count : stuckHandlers.counts()) {
      out.with("service", count.service())
          .with("operation", count.operation())
          .gauge(
              "mesh_handlers_stuck",
              "Number of handlers that have run for longer than their timeout, and for at least 5 s. Absent while it is 0.",
              count.handlers());
    }
  }

  private long totalGcNanos() {
    long millis = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      millis += Math.max(0, collector.getCollectionTime());
    }
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /**
   * Returns the garbage collector beans that measure stop-the-world pauses. Beans that measure
   * whole concurrent cycles are excluded, because the application keeps running during a cycle.
   */
  private static List<GarbageCollectorMXBean> stopTheWorldCollectors() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(collector -> !collector.getName().endsWith("Cycles"))
        .toList();
  }

  /**
   * Stops monitoring. This method must be called before the monitored pools are shut down, because
   * a probe task submitted during shutdown may restart a pool and keep the JVM alive for another
   * minute.
   */
  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      polling.cancel();
      Sampler.releaseThread();
    }
  }
}
