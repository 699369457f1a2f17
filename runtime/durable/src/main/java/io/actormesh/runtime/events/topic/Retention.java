package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.topic.TopicStorage.Messages;
import io.actormesh.runtime.state.ApplicationClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Deletes the expired messages of a topic. It scans the journal rather than the entities, so it
 * also covers idle keys. A scan starts ten times per retention period, and proceeds in bounded
 * steps. Not thread-safe.
 */
public final class Retention {

  private static final int SCANS_PER_PERIOD = 10;

  /** The time after which a step starts no further batch. */
  private static final Duration STEP = Duration.ofMillis(250);

  /** The age of a key's last message at which its entity has been passivated. */
  private static final Duration PASSIVATED_AFTER = TopicProtocol.IDLE_AFTER.multipliedBy(2);

  private final InstantSource clock;
  private final ApplicationClock application;
  private Instant lastScan = Instant.EPOCH;
  private Optional<String> cursor = Optional.empty();

  /** The offset of the application clock at {@link #sampledAt}. */
  private long sampledOffset;

  private Instant sampledAt = Instant.EPOCH;

  /**
   * The offset of the application clock at least {@link #PASSIVATED_AFTER} ago. Entities passivate
   * in real time, so a more recent advance must not make a key appear idle.
   */
  private long settledOffset;

  /** Creates an instance that adds the offset of the application clock to the database's clock. */
  public Retention(InstantSource clock, ApplicationClock application) {
    this.clock = clock;
    this.application = application;
  }

  /** Continues the current scan, or starts a new one if it is due. Blocks. */
  public void step(Messages messages, Duration retention) {
    Instant start = clock.instant();
    long offset = application.offsetMillis();
    if (!start.isBefore(sampledAt.plus(PASSIVATED_AFTER))) {
      settledOffset = sampledOffset;
      sampledOffset = offset;
      sampledAt = start;
    }
    Instant now = start.plusMillis(offset);
    Instant idleCutoff = start.plusMillis(settledOffset).minus(PASSIVATED_AFTER);
    if (cursor.isEmpty() && !now.isBefore(lastScan.plus(retention.dividedBy(SCANS_PER_PERIOD)))) {
      lastScan = now;
      cursor = Optional.of("");
    }
    while (cursor.isPresent() && clock.instant().isBefore(start.plus(STEP))) {
      cursor = messages.expire(cursor.get(), now.minus(retention), idleCutoff);
    }
  }
}
