package io.actormesh.runtime.ingress.log;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.telemetry.BatchWorker;
import io.actormesh.runtime.telemetry.OutputStats;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the access log on a dedicated thread to the logger {@code actormesh.access}. If the queue
 * is full, new entries are dropped and counted. Thread-safe.
 */
public final class AccessLog {

  /** The name of the logger that receives the access log entries. */
  public static final String LOGGER = "actormesh.access";

  private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);
  private static final Logger LINES = LoggerFactory.getLogger(LOGGER);
  private static final int BATCH = 256;
  private static final Duration DELAY = Duration.ofMillis(200);

  private final NodeSettings.AccessLog settings;
  private final RandomGenerator random;
  private final OutputStats stats;
  private final BatchWorker<AccessLogRecord> worker;

  private AccessLog(NodeSettings.AccessLog settings, RandomGenerator random, OutputStats stats) {
    this.settings = settings;
    this.random = random;
    this.stats = stats;
    this.worker =
        BatchWorker.start(
            "actormesh-access-log",
            new BatchWorker.Limits(settings.queue(), Math.min(BATCH, settings.queue()), DELAY),
            stats,
            this::write,
            () -> {});
  }

  /**
   * Creates an access log and starts its writer thread.
   *
   * @param random the source of randomness for sampling; must be thread-safe
   */
  public static AccessLog start(
      NodeSettings.AccessLog settings, RandomGenerator random, OutputStats stats) {
    if (!LINES.isInfoEnabled()) {
      LOG.warn(
          "The access log is enabled, but its entries are discarded. Set the level of the logger {} to INFO.",
          LOGGER);
    }
    return new AccessLog(settings, random, stats);
  }

  /** Returns whether a request with the given outcome and duration should be logged. */
  public boolean shouldLog(boolean failed, long nanos) {
    return (failed && settings.failures())
        || nanos >= settings.slowAfter().toNanos()
        || settings.sample() >= 1
        || random.nextDouble() < settings.sample();
  }

  public void add(AccessLogRecord record) {
    worker.offer(record);
  }

  /**
   * Returns a stage that completes when all entries added so far have been written or the timeout
   * has elapsed.
   */
  public CompletionStage<Void> flush(Duration timeout) {
    return worker.flush(timeout);
  }

  /**
   * Writes the queued entries and stops the writer thread. The returned stage completes when that
   * is done or the timeout has elapsed.
   */
  public CompletionStage<Void> close(Duration timeout) {
    return worker.close(timeout);
  }

  private void write(List<AccessLogRecord> records) {
    if (!LINES.isInfoEnabled()) {
      stats.failed(records.size());
      return;
    }
    records.forEach(record -> LINES.info(AccessLogFormat.of(record)));
    stats.written(records.size());
  }
}
