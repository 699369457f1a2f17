package io.actormesh.runtime.link;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Creates event loop threads that hold a reference to their event loop. */
final class LoopThreads implements ThreadFactory {

  private final String prefix;
  private final AtomicInteger threadCount = new AtomicInteger();

  LoopThreads(String prefix) {
    this.prefix = prefix;
  }

  @Override
  public Thread newThread(Runnable task) {
    LoopThread thread = new LoopThread(task, prefix + threadCount.incrementAndGet());
    thread.setDaemon(true);
    return thread;
  }

  /** Associates the current thread with its event loop. */
  static void bind(EventLoop loop) {
    LoopThread thread = (LoopThread) Thread.currentThread();
    thread.loop = loop;
    thread.wakeUps = new DeferredWakeUps(loop);
  }

  static @Nullable EventLoop current() {
    return Thread.currentThread() instanceof LoopThread thread ? thread.loop : null;
  }

  static @Nullable DeferredWakeUps wakeUps() {
    return Thread.currentThread() instanceof LoopThread thread ? thread.wakeUps : null;
  }

  private static final class LoopThread extends FastThreadLocalThread {

    /** The event loop of this thread. Accessed only by this thread. */
    private @Nullable EventLoop loop;

    private @Nullable DeferredWakeUps wakeUps;

    LoopThread(Runnable task, String name) {
      super(task, name);
    }
  }
}
