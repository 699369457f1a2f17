package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.topic.TopicStorage.Messages;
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
  private Instant lastScan = Instant.EPOCH;
  private Optional<String> cursor = Optional.empty();

  public Retention(InstantSource clock) {
    this.clock = clock;
  }

  /** Continues the current scan, or starts a new one if it is due. Blocks. */
  public void step(Messages messages, Duration retention) {
    Instant now = clock.instant();
    if (cursor.isEmpty() && !now.isBefore(lastScan.plus(retention.dividedBy(SCANS_PER_PERIOD)))) {
      lastScan = now;
      cursor = Optional.of("");
    }
    while (cursor.isPresent() && clock.instant().isBefore(now.plus(STEP))) {
      cursor = messages.expire(cursor.get(), now.minus(retention), now.minus(PASSIVATED_AFTER));
    }
  }
}
