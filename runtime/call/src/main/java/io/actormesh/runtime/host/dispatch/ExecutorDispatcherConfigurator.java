package io.actormesh.runtime.host.dispatch;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.Dispatcher;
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
    this.dispatcher =
        new Dispatcher(
            this,
            id,
            config.getInt("throughput"),
            finite(config.getDuration("throughput-deadline-time")),
            provider,
            finite(config.getDuration("shutdown-timeout")));
  }

  /**
   * Creates a configurator for the dispatcher with the given ID, using the settings at the given
   * configuration path.
   */
  static ExecutorDispatcherConfigurator of(
      Dispatchers dispatchers, String path, String id, BorrowedExecutor executor) {
    Config config =
        dispatchers
            .settings()
            .config()
            .getConfig(path)
            .withFallback(dispatchers.defaultDispatcherConfig());
    return new ExecutorDispatcherConfigurator(config, dispatchers.prerequisites(), id, executor);
  }

  private static FiniteDuration finite(Duration duration) {
    return FiniteDuration.apply(duration.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public MessageDispatcher dispatcher() {
    return dispatcher;
  }
}
