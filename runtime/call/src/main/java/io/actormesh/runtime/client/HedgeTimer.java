package io.actormesh.runtime.client;

import io.actormesh.runtime.link.LinkLoops;
import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler for hedge delays. Pekko's scheduler is not used, because its resolution of 10 ms
 * exceeds the latency of many operations.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface HedgeTimer {

  /** Schedules a short task. Returns the handle that cancels it, or null if there is none. */
  @Nullable Future<?> schedule(long delayNanos, Runnable task);

  /** Returns a timer that runs its tasks on the node's event loops. */
  static HedgeTimer on(LinkLoops loops) {
    return (delayNanos, task) -> {
      EventLoop current = loops.current();
      try {
        return (current == null ? loops.next() : current)
            .schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException stopped) {
        // The node is stopping, so the call is not hedged.
        return null;
      }
    };
  }
}
