package io.actormesh.runtime.health;

import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects pauses of the whole JVM, such as GC pauses or a suspended machine, by measuring how late
 * an otherwise idle thread wakes up. Only one thread may call {@link #poll}, but any thread may
 * read the results.
 */
final class PauseDetector {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(PauseDetector.class);

  /** The minimum delay that counts as a pause. Shorter delays are normal on a busy machine. */
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * The minimum pause that triggers a warning. After a pause of this length, peers consider this
   * node unresponsive and route calls to other nodes.
   */
  private static final long WARN_THRESHOLD_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The maximum gap between pauses that are grouped into one episode. Only one warning is logged
   * per episode.
   */
  private static final long EPISODE_GAP_NANOS = Duration.ofMinutes(1).toNanos();

  private record Episode(int count, long pausedNanos, long gcNanos, long endNanos) {

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "JVM paused %s%.1f s, including %.1f s of garbage collection",
          count == 1 ? "for " : count + " times recently, for a total of ",
          pausedNanos / 1e9,
          gcNanos / 1e9);
    }
  }

  private final long periodNanos;
  private long lastNanos;
  private long lastGcNanos;
  private final AtomicLong pausedNanos = new AtomicLong();
  private volatile @Nullable Episode episode;

  /**
   * Creates a detector that starts measuring at {@code nowNanos}.
   *
   * @param periodNanos the expected interval between calls to {@link #poll}
   * @param totalGcNanos the cumulative GC pause time of the JVM
   */
  PauseDetector(long periodNanos, long nowNanos, long totalGcNanos) {
    this.periodNanos = periodNanos;
    this.lastNanos = nowNanos;
    this.lastGcNanos = totalGcNanos;
  }

  /**
   * Records a pause if this call is later than expected.
   *
   * @param totalGcNanos the cumulative GC pause time of the JVM
   */
  void poll(long nowNanos, long totalGcNanos) {
    long delayNanos = nowNanos - lastNanos - periodNanos;
    long gcNanos = Math.min(delayNanos, totalGcNanos - lastGcNanos);
    lastNanos = nowNanos;
    lastGcNanos = totalGcNanos;
    if (delayNanos >= MIN_PAUSE_NANOS) {
      pausedNanos.addAndGet(delayNanos);
    }
    Episode current = episode;
    if (current != null && nowNanos - current.endNanos() > EPISODE_GAP_NANOS) {
      episode = null;
    }
    if (delayNanos >= WARN_THRESHOLD_NANOS) {
      recordPause(delayNanos, gcNanos, nowNanos);
    }
  }

  private void recordPause(long delayNanos, long gcNanos, long nowNanos) {
    Episode previous = episode;
    if (previous == null) {
      episode = new Episode(1, delayNanos, gcNanos, nowNanos);
      LOG.warn("{}; peers may have marked this node unreachable", episode);
    } else {
      episode =
          new Episode(
              previous.count() + 1,
              previous.pausedNanos() + delayNanos,
              previous.gcNanos() + gcNanos,
              nowNanos);
    }
  }

  /** Returns the total time for which the JVM has been paused. */
  long pausedNanos() {
    return pausedNanos.get();
  }

  /**
   * Returns a warning that describes the recent pauses, or empty if there was no long pause in the
   * last minute.
   */
  Optional<String> warning() {
    return Optional.ofNullable(episode).map(recent -> "This node's " + recent + ".");
  }
}
