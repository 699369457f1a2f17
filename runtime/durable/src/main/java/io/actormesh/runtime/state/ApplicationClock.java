package io.actormesh.runtime.state;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.Setup;

/**
 * The clock of services, reminders, event timestamps, redelivery delays and retention. It shows the
 * real time plus an offset, which is always zero in production. The test kit passes one instance to
 * all nodes of a mesh, as a {@link Setup} so that the journal can also find it. Thread-safe.
 */
public final class ApplicationClock extends Setup implements InstantSource {

  private static final ApplicationClock REAL_TIME = new ApplicationClock();

  private final InstantSource wallClock = InstantSource.system();
  private final AtomicLong offsetMillis = new AtomicLong();

  /** Creates a clock that shows the real time until it is advanced. */
  public ApplicationClock() {}

  /** Returns the clock of an actor system. */
  public static ApplicationClock of(ClassicActorSystemProvider system) {
    return system.classicSystem().settings().setup().get(ApplicationClock.class).orElse(REAL_TIME);
  }

  @Override
  public Instant instant() {
    return wallClock.instant().plusMillis(offsetMillis());
  }

  @Override
  public long millis() {
    return wallClock.millis() + offsetMillis();
  }

  /** Returns the time by which this clock is ahead of the real time. It never decreases. */
  public long offsetMillis() {
    return offsetMillis.get();
  }

  /** Returns a view of another clock, such as the database's, that includes this clock's offset. */
  public InstantSource shift(InstantSource base) {
    return () -> base.instant().plusMillis(offsetMillis());
  }

  /** Adds a duration, rounded up to milliseconds, to the offset. A negative one is ignored. */
  public void advance(Duration duration) {
    offsetMillis.addAndGet(Math.max(0, duration.plusNanos(999_999).toMillis()));
  }
}
