package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.ValueOrigin;
import io.actormesh.runtime.durable.partition.KeyedServices;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.slf4j.Slf4jLoggingFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A logging filter that omits the INFO messages of the shard coordinators of keyed services. While
 * partitions move, a coordinator logs "Starting rebalance for shards" every 50 ms. Pekko does not
 * pass the message to a filter, so this class selects by actor.
 *
 * <p>It also omits the warnings of Artery's inbound compression. After a restart at the same
 * address, Pekko logs one for each message that a peer still sends to the previous incarnation.
 *
 * <p>If the root logger's level is WARN or higher, INFO on the coordinator's logger is sufficient
 * to show its messages.
 */
final class PartitionLogFilter extends Slf4jLoggingFilter {

  private static final String FILTER = "pekko.logging-filter";
  private static final String PATH_PREFIX = "/" + KeyedServices.role("");
  private static final String COMPRESSION = "org.apache.pekko.remote.artery.compress.Inbound";

  /** Creates the filter. Pekko calls this constructor by reflection. */
  PartitionLogFilter(ActorSystem.Settings settings, EventStream eventStream) {
    super(settings, eventStream);
  }

  /** Selects this filter, unless the application configures Pekko's logging. */
  static Config addTo(Config system) {
    boolean defaults =
        system.getBoolean("pekko.use-slf4j")
            && Stream.of(FILTER, "pekko.loglevel")
                .map(system::getValue)
                .allMatch(ValueOrigin::isReference);
    return defaults
        ? system.withValue(
            FILTER, ConfigValueFactory.fromAnyRef(PartitionLogFilter.class.getName()))
        : system;
  }

  @Override
  public boolean isInfoEnabled(Class<?> logClass, String logSource) {
    boolean coordinator =
        logClass.getName().endsWith("ShardCoordinator") && logSource.contains(PATH_PREFIX);
    return super.isInfoEnabled(logClass, logSource) && (!coordinator || isRequested(logClass));
  }

  @Override
  public boolean isWarningEnabled(Class<?> logClass, String logSource) {
    return logClass.getName().startsWith(COMPRESSION)
        ? LoggerFactory.getLogger(logClass).isDebugEnabled()
        : super.isWarningEnabled(logClass, logSource);
  }

  /** Returns whether the logger has DEBUG enabled, or cannot have inherited INFO from the root. */
  private static boolean isRequested(Class<?> logClass) {
    return LoggerFactory.getLogger(logClass).isDebugEnabled()
        || !LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME).isInfoEnabled();
  }
}
