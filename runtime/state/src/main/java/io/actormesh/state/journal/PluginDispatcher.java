package io.actormesh.state.journal;

import com.typesafe.config.Config;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import org.jetbrains.annotations.ApiStatus;
import scala.concurrent.ExecutionContextExecutor;
import scala.jdk.javaapi.DurationConverters;

/**
 * The dispatcher of Pekko Persistence's own actors. Waking a thread costs more than their work, so
 * they handle a message on the thread of its sender, and a result on the database thread. They must
 * therefore not block, and must run the application's code on {@link #conversions}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PluginDispatcher extends MessageDispatcherConfigurator {

  private static final String PLUGINS = "jdbc-journal.actormesh-plugin-dispatcher";
  private static final String PERMITS = "jdbc-journal.actormesh-permit-dispatcher";
  private static final String CONVERSIONS =
      "pekko.persistence.dispatchers.default-replay-dispatcher";
  private static final String ENABLED = "caller-runs";

  /** The settings that assign this dispatcher to the plugins and to the recovery permits. */
  public static final Map<String, Object> SETTINGS =
      Map.of(
          PLUGINS,
          settings(false),
          PERMITS,
          settings(true),
          "jdbc-journal.plugin-dispatcher",
          PLUGINS,
          "jdbc-snapshot-store.plugin-dispatcher",
          PLUGINS,
          "pekko.actor.deployment.\"/recoveryPermitter\".dispatcher",
          PERMITS);

  /** The dispatcher of one actor. */
  private static final class OfActor extends Dispatcher {
    final AtomicBoolean enabled;

    OfActor(PluginDispatcher parent, Config config, AtomicBoolean enabled) {
      super(
          parent,
          config.getString("id"),
          config.getInt("throughput"),
          DurationConverters.toScala(config.getDuration("throughput-deadline-time")),
          (id, threads) -> {
            ExecutorServiceFactory pools =
                parent.configureExecutor().createExecutorServiceFactory(id, threads);
            return () -> new CallerRunsExecutor(pools.createExecutorService(), enabled::get);
          },
          DurationConverters.toScala(config.getDuration("shutdown-timeout")));
      this.enabled = enabled;
    }
  }

  /** Creates the configurator. Pekko calls this constructor. */
  public PluginDispatcher(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  /** Each task handles one message, so that the executor's limit on tasks also limits messages. */
  private static Map<String, Object> settings(boolean enabled) {
    return Map.of("type", PluginDispatcher.class.getName(), "throughput", 1, ENABLED, enabled);
  }

  @Override
  public MessageDispatcher dispatcher() {
    return new OfActor(this, config(), new AtomicBoolean(config().getBoolean(ENABLED)));
  }

  /**
   * Lets a plugin run on the threads of its callers. Until then it uses a pool, because its
   * constructor blocks, and because another class of plugin may have inherited the setting.
   */
  static void runOnCallers(ActorContext plugin) {
    if (plugin.dispatcher() instanceof OfActor dispatcher) {
      dispatcher.enabled.set(true);
    }
  }

  /** Returns the threads on which a plugin runs serializers and event adapters. */
  static ExecutionContextExecutor conversions(ActorContext plugin) {
    return plugin.dispatcher() instanceof OfActor
        ? plugin.system().dispatchers().lookup(CONVERSIONS)
        : plugin.dispatcher();
  }
}
