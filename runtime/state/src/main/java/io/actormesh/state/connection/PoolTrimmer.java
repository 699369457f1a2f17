package io.actormesh.state.connection;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.sql.Database;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the surplus connections of a quiet pool. HikariCP's idle timeout does not suffice: it is
 * applied only every 30 seconds, and periodic tasks keep a connection in use for each thread.
 */
public final class PoolTrimmer implements IMetricsTracker {

  private static final Logger LOG = LoggerFactory.getLogger(PoolTrimmer.class);

  /** The number of checks, 2 seconds apart, for which the retained connections must suffice. */
  private static final int QUIET_CHECKS = 5;

  /** The number of checks after the start during which one quiet check is enough. */
  private static final int START_CHECKS = 15;

  private final HikariDataSource pool;
  private final HikariPoolMXBean stats;
  private final int retained;
  private volatile boolean busy;
  private int quiet;
  private long checks;

  private PoolTrimmer(HikariDataSource pool) {
    this.pool = pool;
    this.stats = pool.getHikariPoolMXBean();
    this.retained = Math.max(1, pool.getMinimumIdle());
  }

  /** Returns the action for each check of the database, which blocks and is not thread-safe. */
  public static Runnable of(HikariDataSource pool, Database database, StateSettings settings) {
    // A pool has only one tracker, which the application may have set.
    if (database == Database.H2
        || settings.idleConnections() == settings.connections()
        || pool.getMetricsTrackerFactory() != null
        || pool.getMetricRegistry() != null) {
      return () -> {};
    }
    PoolTrimmer trimmer = new PoolTrimmer(pool);
    pool.setMetricsTrackerFactory((name, unused) -> trimmer);
    return trimmer::onCheck;
  }

  @Override
  public void recordConnectionAcquiredNanos(long waitedNanos) {
    if (!busy && stats.getActiveConnections() + stats.getThreadsAwaitingConnection() > retained) {
      busy = true;
    }
  }

  private void onCheck() {
    checks++;
    quiet = busy || stats.getActiveConnections() > retained ? 0 : quiet + 1;
    busy = false;
    if (quiet < (checks <= START_CHECKS ? 1 : QUIET_CHECKS)) {
      return;
    }
    try {
      for (int surplus = stats.getIdleConnections() - retained; surplus > 0 && !busy; surplus--) {
        pool.evictConnection(HistoryConnection.borrowUnvalidated(pool));
      }
    } catch (SQLException e) {
      LOG.debug("Failed to close an idle connection.", e);
    }
  }
}
