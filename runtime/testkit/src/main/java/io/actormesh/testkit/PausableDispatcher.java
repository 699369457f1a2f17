package io.actormesh.testkit;

import com.typesafe.config.Config;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.host.dispatch.ServicePoolConfigurator;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Configures the dispatchers of test nodes with their usual executors, which can then be paused.
 * {@link TestNodeConfig} names this class in the dispatcher configuration, and Pekko instantiates
 * it by reflection.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PausableDispatcher extends ExecutorServiceConfigurator {

  /** The setting that identifies a node within this JVM. */
  static final String NODE = "actormesh-testkit.node";

  private final ExecutorServiceConfigurator delegate;
  private final NodeThreads node;

  /** Creates the configurator. Pekko calls this constructor by reflection. */
  public PausableDispatcher(Config dispatcher, DispatcherPrerequisites prerequisites) {
    super(dispatcher, prerequisites);
    delegate =
        dispatcher.getString("id").equals(HostDispatchers.POOL)
            ? new ServicePoolConfigurator(dispatcher, prerequisites)
            : new ForkJoinExecutorConfigurator(
                dispatcher.getConfig("fork-join-executor"), prerequisites);
    node = NodeThreads.of(prerequisites.settings().config().getString(NODE));
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
    ExecutorServiceFactory delegateFactory = delegate.createExecutorServiceFactory(id, factory);
    return () -> node.add(delegateFactory.createExecutorService());
  }
}
