package io.actormesh.runtime.link;

import io.actormesh.runtime.SuppressForbidden;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An event loop whose thread also runs {@linkplain InlineLane inline tasks}, and which continues on
 * another thread if such a task blocks or computes for long. The tasks run between two polls, when
 * no channel is in use, and do not count as being in the event loop.
 *
 * <p>The thread that Netty starts only waits for the end of the loop and then cleans up, because a
 * thread that runs tasks may never return. This class needs Netty 4.2.
 */
final class HandoverLoop extends SingleThreadIoEventLoop implements InlineTasks.Loop {

  /** The time for the loop's own tasks after a round of inline tasks. The rest follow the poll. */
  private static final long LOOP_TASKS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final String threadName;
  private final ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
  private final InlineTasks inline;
  private final DeferredWakeUps wakeUps = new DeferredWakeUps(this);
  private final Runnable loopTasks = this::runLoopTasks;
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

  /** Unwinds Netty's frames on a thread whose loop has been taken over. */
  private static final class Replaced extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Replaced() {
      super(null, null, false, false);
    }
  }

  private HandoverLoop(
      IoEventLoopGroup parent,
      Executor executor,
      IoHandlerFactory io,
      String name,
      StallWatch watch) {
    super(parent, executor, io);
    this.threadName = name;
    this.inline = new InlineTasks(this, watch::arm);
    watch.add(inline);
  }

  /** Returns a group of epoll loops, or null if this version of Netty binds a loop to a thread. */
  static @Nullable EventLoopGroup group(int threads, String prefix) {
    IoHandlerFactory io = EpollIoHandler.newFactory();
    if (!io.isChangingThreadSupported()) {
      return null;
    }
    StallWatch watch = new StallWatch();
    AtomicInteger count = new AtomicInteger();
    EventLoopGroup group =
        new MultiThreadIoEventLoopGroup(threads, new LoopThreads(prefix + "lifecycle-"), io) {
          @Override
          protected IoEventLoop newChild(
              Executor executor, IoHandlerFactory factory, Object... args) {
            return new HandoverLoop(
                this, executor, factory, prefix + count.incrementAndGet(), watch);
          }
        };
    var unused = group.terminationFuture().addListener(done -> watch.close());
    return group;
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return thread.equals(inline.owner());
  }

  @Override
  @SuppressForbidden("this thread has no other work until the loop ends")
  protected void run() {
    startSuccessor(() -> true);
    try {
      ended.join();
    } finally {
      inline.takeOwnership();
    }
  }

  @Override
  public void wakeUp() {
    try {
      execute(() -> {});
    } catch (RejectedExecutionException terminated) {
      // The task belongs to a node that has stopped.
    }
  }

  @Override
  public void startSuccessor(BooleanSupplier acquire) {
    Thread thread = LoopThreads.driver(() -> drive(acquire), threadName, this, wakeUps, inline);
    thread.setContextClassLoader(classLoader);
    thread.start();
  }

  private void drive(BooleanSupplier acquire) {
    if (!acquire.getAsBoolean()) {
      return;
    }
    try {
      inline.takeOwnership();
      super.run();
      ended.complete(null);
    } catch (Replaced expected) {
      // The successor continues the loop.
    } catch (Throwable failure) {
      ended.completeExceptionally(failure);
    }
  }

  private void runLoopTasks() {
    var unused = runAllTasks(LOOP_TASKS_NANOS);
  }

  @Override
  protected int runIo() {
    if (inline.isEmpty()) {
      return super.runIo();
    }
    if (!inline.runRound(loopTasks)) {
      throw new Replaced();
    }
    // The round may have consumed the task with which a shutdown keeps the poll from blocking.
    return isShuttingDown() ? 0 : super.runIo();
  }
}
