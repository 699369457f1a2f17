package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.HandlerLimits;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.policy.ServicePolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.Dispatchers;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each service to a shared thread pool that is sized to the number of CPU cores or to its
 * own {@link BlockingPool}. There is one instance of this class per actor system. This class is
 * thread-safe.
 */
public final class HostDispatchers implements AutoCloseable {

  /** The configuration path of the shared thread pool. */
  public static final String POOL = "actormesh.dispatchers.service";

  /** The configuration path that the dispatchers of all blocking pools share. */
  private static final String BLOCKING = "actormesh.dispatchers.service-blocking";

  private static final AtomicInteger DISPATCHER_COUNTER = new AtomicInteger();

  private final Dispatchers dispatchers;

  private final ExecutorService pool;
  private final AtomicInteger replacedThreads = new AtomicInteger();

  /** The replaced threads of nested calls, which have spare threads of their own. */
  private final AtomicInteger nestedThreads = new AtomicInteger();

  private final Map<String, BlockingPool> blockingPools = new ConcurrentHashMap<>();
  private final Map<String, PoolLane> lanes = new ConcurrentHashMap<>();
  private final HandlerWatchdog watchdog;
  private final HandlerLimits limits;

  /**
   * Creates the dispatchers for an actor system.
   *
   * @param system the actor system, whose configuration must include the runtime's {@code
   *     reference.conf}
   */
  public HostDispatchers(ActorSystem<?> system, Ticker ticker) {
    this.dispatchers = Adapter.toClassic(system).dispatchers();
    this.pool = ExecutorDispatcherConfigurator.newExecutor(dispatchers, POOL);
    var unusedTermination = system.getWhenTerminated().thenRun(pool::shutdown);
    // Streams look up the dispatcher by its path, and must get the same threads.
    boolean unused =
        dispatchers.registerConfigurator(
            POOL, ExecutorDispatcherConfigurator.of(dispatchers, POOL, POOL, newLane()));
    this.watchdog = new HandlerWatchdog(ticker);
    this.limits = HandlerLimits.of(system.settings().config());
  }

  public HandlerLimits limits() {
    return limits;
  }

  /** Returns an executor for nested calls, whose threads no other kind of task can use up. */
  public Executor newNestedLane() {
    return new PoolLane(pool, nestedThreads);
  }

  /**
   * Returns the dispatcher for the actors of a service. Call {@link #release} when they have
   * stopped.
   *
   * @param keyExecutor the executor that runs entities on the shared pool, or null if the service
   *     is not keyed
   */
  public DispatcherSelector select(
      String service, ServicePolicy policy, @Nullable KeyExecutor keyExecutor) {
    if (policy.execution() == ExecutionModel.BLOCKING) {
      return DispatcherSelector.fromConfig(blockingDispatcher(service, policy.blockingThreads()));
    }
    return DispatcherSelector.fromConfig(
        register(
            POOL, service, keyExecutor == null ? newSharedExecutor(service, policy) : keyExecutor));
  }

  /** Returns an executor on the shared pool, with one service's share of the spare threads. */
  public Executor newServiceExecutor(String service, ServicePolicy policy) {
    return newSharedExecutor(service, policy);
  }

  private BorrowedExecutor newSharedExecutor(String service, ServicePolicy policy) {
    // An application that has replaced the pool's executor expects its handlers to run there.
    ExecutorService threads = pool instanceof GatedPool gate ? gate.delegate() : pool;
    return ServiceModes.runsInline(policy) && threads instanceof ServicePool
        ? gated(new AutoExecutor(newLane(service), dispatchers.prerequisites().threadFactory()))
        : newLane(service);
  }

  /** Applies the pool's gate, if it has one, to an executor that bypasses the pool. */
  private BorrowedExecutor gated(BorrowedExecutor executor) {
    if (!(pool instanceof GatedPool gate)) {
      return executor;
    }
    return new BorrowedExecutor() {
      @Override
      Duration timeSlice() {
        return executor.timeSlice();
      }

      @Override
      public void execute(Runnable task) {
        gate.execute(task, executor);
      }
    };
  }

  private PoolLane newLane(String service) {
    PoolLane lane = newLane();
    lanes.put(service, lane);
    return lane;
  }

  private PoolLane newLane() {
    return new PoolLane(pool, replacedThreads);
  }

  /** Returns the pool of a service, or null if the service does not have its own pool. */
  public @Nullable BlockingPool blockingPool(String service) {
    return blockingPools.get(service);
  }

  /** Returns the pools of the hosted services with {@code execution = blocking}. */
  public List<BlockingPool> blockingPools() {
    return List.copyOf(blockingPools.values());
  }

  /** Returns the executors of the services that have used up their share of the shared pool. */
  public Map<String, Executor> exhaustedLanes() {
    Map<String, Executor> exhausted = new TreeMap<>();
    lanes.forEach(
        (service, lane) -> {
          if (lane.hasWaitingTasks()) {
            exhausted.put(service, lane);
          }
        });
    return exhausted;
  }

  /** Gives each service an additional thread for each of its handlers in the list. */
  public void replaceStuckThreads(List<RunningHandler> stuck) {
    Map<String, Integer> counts = new HashMap<>();
    stuck.forEach(handler -> counts.merge(handler.service(), 1, Integer::sum));
    blockingPools.forEach((name, each) -> each.setStuckThreads(counts.getOrDefault(name, 0)));
    lanes.forEach((name, each) -> each.setStuckThreads(counts.getOrDefault(name, 0)));
  }

  public HandlerWatchdog watchdog() {
    return watchdog;
  }

  /** Returns the number of threads of the shared pool that each service currently occupies. */
  public Map<String, Integer> sharedPoolOccupants() {
    Map<String, Integer> threads = watchdog.threadsByService();
    threads.keySet().removeIf(blockingPools::containsKey);
    return threads;
  }

  private String blockingDispatcher(String service, int threads) {
    BlockingPool executor =
        BlockingPool.create(service, threads, dispatchers.prerequisites().threadFactory());
    blockingPools.put(service, executor);
    return register(BLOCKING, service, gated(executor));
  }

  /** Releases the threads of a service whose actors have stopped. */
  public void release(String service) {
    PoolLane lane = lanes.remove(service);
    if (lane != null) {
      lane.setStuckThreads(0);
    }

    BlockingPool executor = blockingPools.remove(service);
    if (executor != null) {
      executor.releaseThreads();
    }
  }

  /** Registers a new dispatcher with the configuration at the given path, and returns its ID. */
  private String register(String path, String service, BorrowedExecutor executor) {
    String id = path + "-" + service + "-" + DISPATCHER_COUNTER.incrementAndGet();
    boolean unused =
        dispatchers.registerConfigurator(
            id, ExecutorDispatcherConfigurator.of(dispatchers, path, id, executor));
    return id;
  }

  /** Releases the blocking pools. */
  @Override
  public void close() {
    blockingPools.keySet().forEach(this::release);
  }
}
