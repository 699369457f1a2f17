package io.actormesh.runtime.link;

import io.netty.channel.EventLoop;
import io.netty.util.internal.PlatformDependent;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A queue that passes items from any thread to an event loop, with a single wakeup per batch. The
 * queue does not detect duplicates, so callers must not add an item that is already queued.
 */
public final class LoopInbox {

  /** An item to be processed on the event loop. */
  public interface Item {
    void onLoop();
  }

  private final EventLoop loop;
  private final Runnable afterBatch;
  private final Queue<Item> items = PlatformDependent.newMpscQueue();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Runnable run = this::run;

  /** Creates an inbox that runs {@code afterBatch} on the event loop after each batch of items. */
  public LoopInbox(EventLoop loop, Runnable afterBatch) {
    this.loop = loop;
    this.afterBatch = afterBatch;
  }

  public boolean inLoop() {
    return loop.inEventLoop();
  }

  public void add(Item item) {
    items.add(item);
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      try {
        loop.execute(run);
      } catch (RejectedExecutionException shutDown) {
        runAfterShutdown();
      }
    }
  }

  /** Processes the items on the current thread, because the event loops have terminated. */
  private synchronized void runAfterShutdown() {
    scheduled.set(false);
    runItems();
  }

  private void run() {
    scheduled.set(false);
    runItems();
    afterBatch.run();
  }

  private void runItems() {
    Item item = items.poll();
    while (item != null) {
      item.onLoop();
      item = items.poll();
    }
  }
}
