package io.actormesh.runtime.time;

import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.apache.pekko.dispatch.ThreadPoolExecutorConfigurator;

/**
 * The {@code executor} of a control plane dispatcher: Pekko's pool with its usual settings, behind
 * the actor system's {@link ControlThread}. With a scheduler other than {@link TicklessScheduler},
 * it is only the pool.
 */
public abstract class ControlExecutor extends ExecutorServiceConfigurator {

  /** The executor whose pool is configured by {@code fork-join-executor}. */
  public static final class ForkJoin extends ControlExecutor {
    /** Creates the configurator. Pekko calls this constructor reflectively. */
    public ForkJoin(Config dispatcher, DispatcherPrerequisites system) {
      super(
          dispatcher,
          system,
          new ForkJoinExecutorConfigurator(dispatcher.getConfig("fork-join-executor"), system));
    }
  }

  /** The executor whose pool is configured by {@code thread-pool-executor}. */
  public static final class ThreadPool extends ControlExecutor {
    /** Creates the configurator. Pekko calls this constructor reflectively. */
    public ThreadPool(Config dispatcher, DispatcherPrerequisites system) {
      super(
          dispatcher,
          system,
          new ThreadPoolExecutorConfigurator(dispatcher.getConfig("thread-pool-executor"), system));
    }
  }

  private final DispatcherPrerequisites system;
  private final ExecutorServiceConfigurator pool;

  private ControlExecutor(
      Config dispatcher, DispatcherPrerequisites system, ExecutorServiceConfigurator pool) {
    super(dispatcher, system);
    this.system = system;
    this.pool = pool;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ExecutorServiceFactory pools = pool.createExecutorServiceFactory(id, threads);
    if (!(system.scheduler() instanceof TicklessScheduler scheduler)) {
      return pools;
    }
    ControlThread thread = scheduler.addControlDispatcher(id, threads);
    return () -> new Service(thread, pools.createExecutorService());
  }

  private static final class Service extends AbstractExecutorService {
    private final ControlThread thread;
    private final ExecutorService pool;

    Service(ControlThread thread, ExecutorService pool) {
      this.thread = thread;
      this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
      thread.execute(task, pool);
    }

    @Override
    public void shutdown() {
      pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
      return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return pool.awaitTermination(timeout, unit);
    }
  }
}
