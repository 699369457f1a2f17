package io.actormesh.runtime.keyed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.health.HeapPressure;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps the durable entities of all services within the heap. Above the {@link HeapLimit}, each
 * service passivates idle entities in proportion to their number. This class is thread-safe.
 */
public final class EntityMemory {

  /** The passivations exceed the excess by this part of the limit, so that they come in batches. */
  private static final int BATCH_DIVISOR = 20;

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(EntityMemory.class);
  private static final String WARNING =
      "Memory is short, so idle durable entities are passivated early and recover on their next call. If that slows calls, raise -Xmx or add nodes.";
  private static final long WARNING_NANOS = Duration.ofMinutes(5).toNanos();

  /** The measurements of {@link HeapPressure}, and the request for a full collection. */
  record Heap(
      LongSupplier collections,
      DoubleSupplier retained,
      DoubleSupplier promoted,
      DoubleSupplier claimed,
      Runnable collect) {}

  /** The entities of one service. */
  final class Share {

    private final AtomicInteger own = new AtomicInteger();
    private final AtomicBoolean requested = new AtomicBoolean();
    private final Runnable requestPassivation;
    private volatile boolean allBusy;

    private Share(Runnable requestPassivation) {
      this.requestPassivation = requestPassivation;
    }

    /** Adds to the number of entities that are running and not stopping. */
    void add(int entities) {
      own.addAndGet(entities);
      total.addAndGet(entities);
    }

    /** Returns the number of entities that this service should passivate now. */
    int excess() {
      requested.set(false);
      int all = total.get();
      int max = limit;
      long excess = (long) all - max + max / BATCH_DIVISOR;
      return all <= max || all == 0 ? 0 : (int) Math.ceil((double) excess * own.get() / all);
    }

    /** Records the outcome of an attempt to passivate {@code wanted} entities. */
    void onPassivated(int wanted, int stopped) {
      allBusy = stopped < wanted;
      if (stopped > 0) {
        passivations.add(stopped);
        onPressure();
      }
    }

    void close() {
      add(-own.get());
      shares.remove(this);
    }
  }

  private final List<Share> shares = new CopyOnWriteArrayList<>();
  private final AtomicInteger total = new AtomicInteger();
  private final LongAdder passivations = new LongAdder();
  private final LongAdder rejections = new LongAdder();

  @GuardedBy("this") private final HeapLimit heapLimit = new HeapLimit();

  private final Heap heap;
  private final Ticker ticker;
  private volatile long collections = -1;
  private volatile int limit = HeapLimit.NONE;
  private volatile boolean full;
  private volatile long lastPressureNanos;

  EntityMemory(Heap heap, Ticker ticker) {
    this.heap = heap;
    this.ticker = ticker;
    this.lastPressureNanos = ticker.nowNanos() - WARNING_NANOS;
  }

  /** Returns an instance that watches the heap of this JVM. */
  public static EntityMemory ofJvm(Ticker ticker) {
    HeapPressure jvm = new HeapPressure();
    return new EntityMemory(
        new Heap(
            jvm::collections,
            () -> jvm.retainedRatio() + jvm.overflowRatio(),
            jvm::promotedRatio,
            jvm::claimedRatio,
            ManagementFactory.getMemoryMXBean()::gc),
        ticker);
  }

  /** Adds a service, which must call {@link Share#excess} after each request. */
  Share join(Runnable requestPassivation) {
    Share share = new Share(requestPassivation);
    shares.add(share);
    return share;
  }

  /** Measures the heap if it has been collected, and asks the services to passivate any excess. */
  public void poll() {
    if (heap.collections().getAsLong() != collections) {
      measure();
    }
    if (isExceeded()) {
      for (Share share : shares) {
        if (share.own.get() > 0 && share.requested.compareAndSet(false, true)) {
          share.requestPassivation.run();
        }
      }
    }
  }

  private synchronized void measure() {
    if (HeapLimit.needsCollection(
        heap.retained().getAsDouble(), heap.claimed().getAsDouble(), total.get())) {
      heap.collect().run();
    }
    collections = heap.collections().getAsLong();
    if (heapLimit.update(
        heap.retained().getAsDouble(), heap.promoted().getAsDouble(), total.get())) {
      shares.forEach(share -> share.allBusy = false);
    }
    limit = heapLimit.limit();
    full = heapLimit.isFull();
  }

  boolean isExceeded() {
    return total.get() > limit;
  }

  /** Returns whether another entity may start, and counts a rejection otherwise. */
  boolean tryAdmit() {
    if (full
        && isExceeded()
        && shares.stream().allMatch(share -> share.allBusy || share.own.get() == 0)) {
      rejections.increment();
      onPressure();
      return false;
    }
    return true;
  }

  int limit() {
    return limit;
  }

  /** Returns a warning if the heap has displaced an entity in the last five minutes. */
  public List<String> warnings() {
    return ticker.nowNanos() - lastPressureNanos >= WARNING_NANOS ? List.of() : List.of(WARNING);
  }

  private void onPressure() {
    boolean began = warnings().isEmpty();
    lastPressureNanos = ticker.nowNanos();
    if (began) {
      LOG.warn("{}", WARNING);
    }
  }

  public void writeMetrics(MetricWriter out) {
    out.counter(
        "mesh_entity_heap_passivations",
        "Number of idle entities that were passivated because the heap was nearly full.",
        passivations.sum());
    out.counter(
        "mesh_entity_heap_rejections",
        "Number of calls that were rejected because busy entities filled the heap.",
        rejections.sum());
  }
}
