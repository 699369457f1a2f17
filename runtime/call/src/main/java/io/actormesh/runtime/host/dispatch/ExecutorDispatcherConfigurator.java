package io.actormesh.runtime.host.dispatch;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.DispatcherConfigurator;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.dispatch.ExecutorServiceFactoryProvider;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import scala.concurrent.duration.FiniteDuration;

/** Creates a Pekko dispatcher on an existing executor. */
final class ExecutorDispatcherConfigurator extends MessageDispatcherConfigurator {

  private final Dispatcher dispatcher;

  private ExecutorDispatcherConfigurator(
      Config config, DispatcherPrerequisites prerequisites, String id, BorrowedExecutor executor) {
    super(config, prerequisites);
    ExecutorServiceFactoryProvider provider = (name, threads) -> () -> executor;
    Duration deadline = config.getDuration("throughput-deadline-time");
    this.dispatcher =
        new Dispatcher(
            this,
            id,
            config.getInt("throughput"),
            finite(deadline.isZero() ? executor.timeSlice() : deadline),
            provider,
            finite(config.getDuration("shutdown-timeout")));
  }

  /**
   * Creates a configurator for the dispatcher with the given ID, using the settings at the given
   * configuration path.
   */
  static ExecutorDispatcherConfigurator of(
      Dispatchers dispatchers, String path, String id, BorrowedExecutor executor) {
    return new ExecutorDispatcherConfigurator(
        configAt(dispatchers, path), dispatchers.prerequisites(), id, executor);
  }

  /** Creates the executor that the dispatcher settings at the given path specify. */
  static ExecutorService newExecutor(Dispatchers dispatchers, String path) {
    DispatcherPrerequisites prerequisites = dispatchers.prerequisites();
    return new DispatcherConfigurator(configAt(dispatchers, path), prerequisites)
        .configureExecutor()
        .createExecutorServiceFactory(path, prerequisites.threadFactory())
        .createExecutorService();
  }

  private static Config configAt(Dispatchers dispatchers, String path) {
    return dispatchers
        .settings()
        .config()
        .getConfig(path)
        .withValue("id", ConfigValueFactory.fromAnyRef(path))
        .withFallback(dispatchers.defaultDispatcherConfig());
  }

  private static FiniteDuration finite(Duration duration) {
    return FiniteDuration.apply(duration.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public MessageDispatcher dispatcher() {
    return dispatcher;
  }
}
