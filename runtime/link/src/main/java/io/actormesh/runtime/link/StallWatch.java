package io.actormesh.runtime.link;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.Sampler.Next;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Hands a loop over when one of its inline tasks stalls. Elapsed time alone does not show a stall,
 * because the thread may have been preempted or paused for a GC. This class is thread-safe.
 */
final class StallWatch {
  /** The run time from which a task is examined. */
  private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StallWatch.class);

  private final List<InlineTasks> loops = new CopyOnWriteArrayList<>();
  private final Sampler sampler = new Sampler(this::sampleAll);

  void add(InlineTasks tasks) {
    loops.add(tasks);
  }

  /** Starts the sampling after a task has been published as running. */
  void arm() {
    sampler.arm();
  }

  void close() {
    sampler.close();
  }

  private Next sampleAll() {
    Next next = Next.WHEN_ARMED;
    for (InlineTasks loop : loops) {
      InlineLane.Task task = loop.running();
      if (task != null) {
        next = needsSampleSoon(loop, task) || next == Next.SOON ? Next.SOON : Next.TICK;
      }
    }
    return next;
  }

  private static boolean needsSampleSoon(InlineTasks loop, InlineLane.Task task) {
    if (Ticker.system().nowNanos() - task.startNanos < MIN_NANOS) {
      return false;
    }
    if (task.activity == null || task.evidence == null) {
      task.activity = new ThreadActivity(requireNonNull(task.thread));
      task.evidence = new StallEvidence();
    }
    Optional<Next> next = task.evidence.add(task.activity.sample());
    if (next.isPresent()) {
      return next.get() == Next.SOON;
    }
    try {
      loop.handOver(task);
    } catch (OutOfMemoryError threadLimitReached) {
      LOG.debug("Failed to start a thread for an event loop; retrying", threadLimitReached);
    }
    return false;
  }
}
