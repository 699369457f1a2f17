package io.actormesh.runtime.host.dispatch;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;

/**
 * Creates a {@link ServicePool} as the executor of a Pekko dispatcher, with the size that the
 * dispatcher's {@code fork-join-executor} settings specify.
 */
public final class ServicePoolConfigurator extends ExecutorServiceConfigurator {
  private final int parallelism;

  /** Creates the configurator. Pekko calls this constructor by reflection. */
  public ServicePoolConfigurator(Config dispatcher, DispatcherPrerequisites prerequisites) {
    super(dispatcher, prerequisites);
    Config size = dispatcher.getConfig("fork-join-executor");
    int cores = Runtime.getRuntime().availableProcessors();
    int scaled = (int) Math.ceil(cores * size.getDouble("parallelism-factor"));
    parallelism =
        Math.min(Math.max(scaled, size.getInt("parallelism-min")), size.getInt("parallelism-max"));
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
    ThreadFactory named =
        factory instanceof MonitorableThreadFactory pekko
            ? pekko.withName(pekko.name() + "-" + id)
            : factory;
    return () -> new ServicePool(parallelism, named);
  }
}
