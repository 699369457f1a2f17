package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import io.actormesh.membership.lease.PortProbe;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * A phi accrual failure detector that ignores pauses of this process. Missing heartbeats count
 * against a member only while this node is running. Otherwise, after a GC pause, a machine
 * suspension or thread starvation, this node would mark all members as unreachable and gossip that
 * result before reading the heartbeats that arrived during the pause.
 *
 * <p>If this process gets less than an eighth of a core, its peers are probably starved too, so the
 * acceptable pause grows. It grows with the square of the slowdown, because a starved peer also
 * accumulates a backlog, and is limited to 60 times the configured value. It does not grow for a
 * member whose port refuses connections.
 *
 * <p>The observation that slow members tend to falsely suspect healthy members, and should
 * therefore discount their own observations, comes from Armon Dadgar, James Phillips and Jon
 * Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", 2018.
 *
 * <p>{@link ClusterConfig} selects this class. Pekko creates one instance for each monitored member
 * and polls it every {@code unreachable-nodes-reaper-interval}.
 */
public final class PauseAwareFailureDetector extends PhiAccrualFailureDetector {

  /**
   * The number of standard deviations that Pekko's default threshold adds to the acceptable pause.
   * The minimum deviation is subtracted again, so that it does not delay the detection.
   */
  private static final long DEVIATIONS_AT_THRESHOLD = 5;

  /** The slowdown that the acceptable pause already allows for. */
  private static final double TOLERATED_SLOWDOWN = 8;

  private static final double MAX_FACTOR = 60;

  /** The time for which a suspicion is reviewed, which covers the default wait for a removal. */
  private static final long REVIEW_MILLIS = 10_000;

  private final PauseAwareClock clock;
  private final DoubleSupplier slowdown;
  private final Predicate<String> refuses;
  private final long pauseMillis;
  private String hostPort = "";
  private long nextProbeAt;
  private boolean refused;
  private long lastAvailableAt;
  private long lastUnsuspectedAt;
  private long extensionMillis;

  /**
   * Creates a detector. Pekko calls this constructor reflectively.
   *
   * @param config the {@code pekko.cluster.failure-detector} section
   */
  public PauseAwareFailureDetector(Config config, EventStream events) {
    this(
        config,
        events,
        PauseAwareClock::monotonicMillis,
        CpuContention.PROCESS::slowdown,
        PortProbe::isRefused);
  }

  PauseAwareFailureDetector(
      Config config,
      @Nullable EventStream events,
      LongSupplier ticker,
      DoubleSupplier slowdown,
      Predicate<String> refuses) {
    super(
        config.getDouble("threshold"),
        config.getInt("max-sample-size"),
        duration(config, "min-std-deviation"),
        duration(config, "acceptable-heartbeat-pause")
            .minus(duration(config, "min-std-deviation").mul(DEVIATIONS_AT_THRESHOLD)),
        duration(config, "heartbeat-interval"),
        Option.apply(events),
        new ClockAdapter(ticker));
    this.clock = new PauseAwareClock(ticker);
    this.slowdown = slowdown;
    this.refuses = refuses;
    this.pauseMillis = config.getDuration("acceptable-heartbeat-pause").toMillis();
  }

  @Override
  public synchronized boolean isAvailable() {
    long now = clock.millis();
    if (super.isAvailable()) {
      lastAvailableAt = now;
      lastUnsuspectedAt = now;
      extensionMillis = 0;
      refused = false;
      return true;
    }
    long overdueMillis = now - lastAvailableAt;
    // One measurement can fall into a lull, so later ones can still withdraw the suspicion.
    if (!refused && now - lastUnsuspectedAt < REVIEW_MILLIS) {
      double excess = slowdown.getAsDouble() / TOLERATED_SLOWDOWN;
      double factor = Math.min(MAX_FACTOR, excess * excess);
      extensionMillis = Math.max(0, (long) (pauseMillis * (factor - 1)));
    }
    if (!refused && overdueMillis < extensionMillis && now >= nextProbeAt) {
      // The port of a starved process still accepts connections.
      nextProbeAt = now + REVIEW_MILLIS;
      refused = refuses.test(hostPort);
    }
    if (refused || overdueMillis >= extensionMillis) {
      return false;
    }
    lastUnsuspectedAt = now;
    return true;
  }

  @Override
  public synchronized void setAddress(String address) {
    super.setAddress(address);
    hostPort = address.substring(address.indexOf('@') + 1);
  }

  private static FiniteDuration duration(Config config, String key) {
    return FiniteDuration.create(config.getDuration(key).toNanos(), TimeUnit.NANOSECONDS);
  }

  /** An adapter from {@link PauseAwareClock} to Pekko's failure detector clock. */
  private static final class ClockAdapter extends FailureDetector.Clock {

    private final PauseAwareClock clock;

    ClockAdapter(LongSupplier ticker) {
      clock = new PauseAwareClock(ticker);
    }

    @Override
    public Object apply() {
      return clock.millis();
    }
  }
}
