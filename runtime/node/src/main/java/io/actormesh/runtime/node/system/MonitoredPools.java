package io.actormesh.runtime.node.system;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigUtil;
import io.actormesh.runtime.health.WatchedThreads;
import io.actormesh.runtime.host.dispatch.BlockingPool;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The thread pools that are monitored for starvation, because application code can block them. */
public final class MonitoredPools {

  private static final String CLUSTER_DISPATCHER = "actormesh.cluster.dispatcher";

  private MonitoredPools() {}

  /**
   * Returns a supplier of the pools to monitor, which change as services are hosted and withdrawn.
   *
   * @param loops the event loops
   * @param callbacks the executors that run callbacks on the futures returned by the mesh
   */
  public static Supplier<List<WatchedThreads>> of(
      ActorSystem<?> system,
      HostDispatchers dispatchers,
      List<? extends Executor> loops,
      List<Executor> callbacks) {
    List<WatchedThreads> shared = sharedPools(system, dispatchers, loops, callbacks);
    return () -> {
      List<WatchedThreads> pools = new ArrayList<>(shared);
      dispatchers.blockingPools().forEach(pool -> pools.add(watch(pool)));
      dispatchers.exhaustedLanes().forEach((service, lane) -> pools.add(watchLane(service, lane)));
      return pools;
    };
  }

  private static List<WatchedThreads> sharedPools(
      ActorSystem<?> system,
      HostDispatchers dispatchers,
      List<? extends Executor> loops,
      List<Executor> callbacks) {
    return List.of(
        new WatchedThreads("event-loop", "other nodes treat this node as unresponsive", loops),
        new WatchedThreads(
            "service",
            () -> "calls are delayed. " + describeOccupants(dispatchers.sharedPoolOccupants()),
            dispatcher(system, HostDispatchers.POOL)),
        new WatchedThreads("callback", "callbacks on call results are delayed", callbacks),
        new WatchedThreads(
            "default",
            "the application's actors and streams are delayed",
            defaultDispatcher(system)),
        new WatchedThreads(
            "cluster",
            "other nodes may mark this node unreachable",
            dispatcher(system, CLUSTER_DISPATCHER)));
  }

  private static WatchedThreads watch(BlockingPool pool) {
    String fix =
        pool.isVirtual()
            ? "Virtual threads that compute or are pinned occupy all carrier threads. Add CPU"
                + " capacity, or set "
                + setting(pool.service(), BlockingPool.THREADS)
                + " to a number"
            : "Check what its handlers wait for, or raise "
                + setting(pool.service(), BlockingPool.THREADS)
                + " (currently "
                + pool.configuredThreads()
                + ")";
    return new WatchedThreads(
        "blocking:" + pool.service(),
        "calls to " + pool.service() + " are delayed. " + fix,
        List.of(pool.probeExecutor()));
  }

  /** Watches the tasks that wait for a service's share, which the pool's own probe passes. */
  private static WatchedThreads watchLane(String service, Executor lane) {
    return new WatchedThreads(
        "service:" + service,
        "calls to "
            + service
            + " are delayed, because its blocked or computing handlers have used up its share of"
            + " the shared pool. Check what they wait for, or set "
            + setting(service, "execution")
            + " = blocking and size its pool with "
            + BlockingPool.THREADS,
        List.of(lane));
  }

  /** Returns the services that occupy the shared pool, the largest first, followed by the fix. */
  private static String describeOccupants(Map<String, Integer> threadsByService) {
    if (threadsByService.isEmpty()) {
      return "No handler is running, so look for streams and futures that block or compute, and"
          + " check the CPU limit";
    }
    return "Its threads are occupied by "
        + threadsByService.entrySet().stream()
            .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
            .map(MonitoredPools::describeOccupant)
            .collect(joining(", "))
        + ". The pool replaces the threads of blocked handlers, so add CPU capacity, or look for"
        + " streams that block";
  }

  private static String describeOccupant(Map.Entry<String, Integer> occupant) {
    int threads = occupant.getValue();
    return occupant.getKey() + " (" + threads + (threads == 1 ? " thread)" : " threads)");
  }

  private static String setting(String service, String key) {
    return ConfigUtil.joinPath("actormesh", "services", service, key);
  }

  private static List<Executor> defaultDispatcher(ActorSystem<?> system) {
    return List.of(system.dispatchers().lookup(DispatcherSelector.defaultDispatcher()));
  }

  private static List<Executor> dispatcher(ActorSystem<?> system, String name) {
    return List.of(system.dispatchers().lookup(DispatcherSelector.fromConfig(name)));
  }
}
