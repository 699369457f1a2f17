package io.actormesh.runtime.events.delivery;

import java.time.Instant;
import java.time.InstantSource;

/**
 * The period in which this node would have noticed a restore or a failover of the database. It
 * begins with the node's start, because the restore of a base backup leaves no trace, and begins
 * again after each failover. Thread-safe.
 */
public final class KnownHistory {
  private final InstantSource clock;
  private volatile long sinceMillis;
  private volatile boolean changed;

  public KnownHistory(InstantSource clock) {
    this.clock = clock;
    this.sinceMillis = clock.millis();
  }

  /** Records that the database may have lost writes up to now. */
  public void onChanged() {
    sinceMillis = clock.millis() + 1;
    changed = true;
  }

  /** Returns whether this node has seen a restore or a failover after the given time. */
  boolean hasChangedSince(Instant time) {
    return changed && !isCompleteSince(time);
  }

  /** Returns whether the database has all writes from the given time on. */
  boolean isCompleteSince(Instant time) {
    return time.toEpochMilli() >= sinceMillis;
  }
}
