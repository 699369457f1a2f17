package io.actormesh.membership.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.typesafe.config.Config;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorSystem;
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
 * <p>In a starved mesh, and while either node is starting, the lease protocol extends the
 * acceptable pause. A false suspicion removes no node, but it fails calls and delays joins.
 *
 * <p>{@link ClusterConfig} selects this class. Pekko creates one instance for each monitored member
 * and polls it every {@code unreachable-nodes-reaper-interval}.
 */
public final class PauseAwareFailureDetector extends PhiAccrualFailureDetector {

  /**
   * The number of minimum deviations that are subtracted from the acceptable pause, so that they do
   * not delay the detection. Pekko's default threshold adds five. The sixth puts the timeout just
   * before the poll that shares a wake-up with a heartbeat, and not just after it.
   */
  private static final long DEVIATIONS_AT_THRESHOLD = 6;

  /** The extensions by event stream. Pekko gives a detector no other reference to its system. */
  private static final Map<EventStream, ToLongFunction<String>> EXTENSIONS =
      new ConcurrentHashMap<>();

  @GuardedBy("this") private final PauseAwareClock clock;

  private final ToLongFunction<String> extensionMillis;
  private volatile String address = "";

  @GuardedBy("this") private long lastAvailableAt;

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
        EXTENSIONS.getOrDefault(events, member -> 0));
  }

  PauseAwareFailureDetector(
      Config config,
      @Nullable EventStream events,
      LongSupplier ticker,
      ToLongFunction<String> extensionMillis) {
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
    this.extensionMillis = extensionMillis;
  }

  /**
   * Extends the acceptable pause of the detectors that the actor system creates from now on.
   *
   * @param extensionMillis returns the extension for a member's {@code host:port}
   */
  static void extendBy(ActorSystem<?> system, ToLongFunction<String> extensionMillis) {
    EventStream events = system.classicSystem().eventStream();
    EXTENSIONS.put(events, extensionMillis);
    var unused = system.getWhenTerminated().whenComplete((done, e) -> EXTENSIONS.remove(events));
  }

  @Override
  public synchronized boolean isAvailable() {
    long now = clock.millis();
    if (super.isAvailable()) {
      lastAvailableAt = now;
      return true;
    }
    return now - lastAvailableAt < extensionMillis.applyAsLong(address);
  }

  /**
   * Records the member that this detector monitors. Pekko marks the method as internal, but offers
   * a detector no other way to learn it. {@code PauseAwareFailureDetectorTest} fails if it changes.
   */
  @Override
  public void setAddress(String pekkoAddress) {
    super.setAddress(pekkoAddress);
    address = pekkoAddress.substring(pekkoAddress.indexOf('@') + 1);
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
