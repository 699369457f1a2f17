package io.actormesh.testkit;

import com.typesafe.config.Config;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherConfigurator;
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

  /** The setting that holds the executor which the shared pool would have in production. */
  static final String SERVICE_EXECUTOR = "actormesh-testkit.service-executor";

  private final ExecutorServiceConfigurator delegate;
  private final NodeThreads node;

  /** Creates the configurator. Pekko calls this constructor by reflection. */
  public PausableDispatcher(Config dispatcher, DispatcherPrerequisites prerequisites) {
    super(dispatcher, prerequisites);
    Config config = prerequisites.settings().config();
    delegate =
        dispatcher.getString("id").equals(HostDispatchers.POOL)
            ? new DispatcherConfigurator(
                    dispatcher.withValue("executor", config.getValue(SERVICE_EXECUTOR)),
                    prerequisites)
                .configureExecutor()
            : new ForkJoinExecutorConfigurator(
                dispatcher.getConfig("fork-join-executor"), prerequisites);
    node = NodeThreads.of(config.getString(NODE));
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
    ExecutorServiceFactory delegateFactory = delegate.createExecutorServiceFactory(id, factory);
    return () -> node.add(delegateFactory.createExecutorService());
  }
}
