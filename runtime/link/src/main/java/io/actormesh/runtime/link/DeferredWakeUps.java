package io.actormesh.runtime.link;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;

/**
 * Defers the wake-ups of other threads until an event loop has finished its current round of reads.
 * Otherwise the first message of a burst would wake a thread, which would go idle again before the
 * next message is decoded. Such a wake-up costs more than a call.
 *
 * <p>Each event loop has one instance, which only its thread uses.
 */
public final class DeferredWakeUps {

  /** The maximum number of messages in a batch. */
  static final int MAX_MESSAGES = 64;

  /** The age at which a batch ends, because large messages can take a long time to decode. */
  static final long MAX_AGE_NANOS = 200_000;

  private final EventLoop loop;
  private final Queue<Runnable> wakeUps = new ArrayDeque<>();
  private final Runnable afterReads = this::afterReads;
  private boolean scheduled;
  private int messages;
  private long startNanos;

  DeferredWakeUps(EventLoop loop) {
    this.loop = loop;
  }

  /**
   * Runs a wake-up after the current event loop has finished reading, or immediately if the current
   * thread is not an event loop.
   *
   * @param wakeUp the wake-up, which runs once per batch even if it is submitted for every message
   */
  public static void submit(Runnable wakeUp, long nowNanos) {
    DeferredWakeUps current = LoopThreads.wakeUps();
    if (current == null) {
      wakeUp.run();
    } else {
      current.add(wakeUp, nowNanos);
    }
  }

  private void add(Runnable wakeUp, long nowNanos) {
    if (messages++ == 0) {
      startNanos = nowNanos;
    }
    if (!wakeUps.contains(wakeUp)) {
      wakeUps.add(wakeUp);
    }
    if (messages >= MAX_MESSAGES || nowNanos - startNanos >= MAX_AGE_NANOS) {
      flush();
    } else if (!scheduled) {
      schedule();
    }
  }

  private void schedule() {
    try {
      loop.execute(afterReads);
      scheduled = true;
    } catch (RejectedExecutionException shutDown) {
      flush();
    }
  }

  private void afterReads() {
    scheduled = false;
    flush();
  }

  private void flush() {
    messages = 0;
    for (Runnable wakeUp; (wakeUp = wakeUps.poll()) != null; ) {
      wakeUp.run();
    }
  }
}
