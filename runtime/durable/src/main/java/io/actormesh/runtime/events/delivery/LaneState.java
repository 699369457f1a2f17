package io.actormesh.runtime.events.delivery;

/** A lane that has ready, scheduled or running events. Not thread-safe. */
final class LaneState {
  /** The observed duration of a lane's attempts. Each pace has its own ring. */
  enum Pace {
    /** The lane has been idle. */
    NEW,
    /** The last attempt has ended quickly. */
    QUICK,
    /** The last attempt was slow, or none has ended yet. */
    SLOW
  }

  final String name;
  Pace pace = Pace.NEW;

  /** The number of claims whose outcome is not stored yet, or whose thread is still blocked. */
  int running;

  /** The size of the large events of these claims. */
  long bytes;

  /** The maximum number of claims in a turn. It is 0 or 1 after an event has found no memory. */
  int maxClaims = Integer.MAX_VALUE;

  /** The number of failures since the last successful retry. */
  int failures;

  /** Whether the outage backoff has permitted one retry in the next turn. */
  boolean probes;

  /** Whether a claim for the lane is in flight. */
  boolean claiming;

  /** Whether the lane has been woken during that claim, whose result may then be outdated. */
  boolean woken;

  /** The time until which only a freed slot gives this lane a turn, because it is full. */
  long fullUntil = Long.MIN_VALUE;

  /** The position in the ring, or 0 if the lane is in none. */
  long position;

  /** The time at which a sleeping lane is due, or until which a lane in a ring is fresh. */
  long time;

  LaneState(String name) {
    this.name = name;
  }
}
