package io.actormesh.spring.autoconfigure;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.ValueOrigin;
import org.apache.pekko.event.slf4j.Slf4jLoggingFilter;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Disables the node's logging filter if the application has set a level for Pekko's shard
 * coordinator. The node cannot detect that, because SLF4J reports only effective levels.
 */
final class ShardingLogLevel {

  private static final String FILTER = "pekko.logging-filter";
  private static final String LOGGER = "org.apache.pekko.cluster.sharding.DDataShardCoordinator";

  private ShardingLogLevel() {}

  static Config apply(Config config, BeanFactory beans) {
    LoggingSystem logging = beans.getBeanProvider(LoggingSystem.class).getIfUnique();
    return logging != null
            && config.getBoolean("pekko.use-slf4j")
            && ValueOrigin.isReference(config.getValue(FILTER))
            && isSet(logging)
        ? config.withValue(
            FILTER, ConfigValueFactory.fromAnyRef(Slf4jLoggingFilter.class.getName()))
        : config;
  }

  private static boolean isSet(LoggingSystem logging) {
    try {
      for (int end = LOGGER.length(); end > 0; end = LOGGER.lastIndexOf('.', end - 1)) {
        LoggerConfiguration logger = logging.getLoggerConfiguration(LOGGER.substring(0, end));
        if (logger != null && logger.getConfiguredLevel() != null) {
          return true;
        }
      }
      return false;
    } catch (UnsupportedOperationException | IllegalStateException e) {
      // The application has a custom logging system or a custom level.
      return true;
    }
  }
}
