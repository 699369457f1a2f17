package io.actormesh.runtime.reminder;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits the number of in-flight reminders of a service, using three separate sets of slots called
 * lanes. Thread-safe.
 *
 * <p>The main lane sends the oldest reminders first. A reminder that gets no reply occupies its
 * slot until its deadline, so many such reminders would delay all later ones. To prevent this, the
 * express lane sends reminders that have just become due, newest first, while the main lane is
 * full. The express lane admits only a few reminders per tick, because they may not get a reply
 * either and would then fill it as well. While it is empty, it also sends the newest of the older
 * reminders, so that those that became due during a failover do not wait for a large backlog.
 *
 * <p>During a backlog, the lanes of a workflow take turns in the third set of slots, so that an
 * overdue retry does not wait for those of another of its lanes.
 */
final class SendWindow {

  enum Lane {
    MAIN,
    EXPRESS,
    TURNS
  }

  /**
   * The number of slots per lane. All lanes together stay far below the default {@code
   * throttle.instance-in-flight}.
   */
  static final int LANE_SIZE = 128;

  private static final int EXPRESS_SLOTS_PER_TICK = 8;

  private record Id(String key, String name) {}

  @GuardedBy("this") private final Map<Id, Lane> inFlight = new HashMap<>();

  /** The reminders that the current query may return although their delivery has completed. */
  @GuardedBy("this") private final Set<Id> releasedDuringRead = new HashSet<>();

  /** The reminders in flight whose outcome must not be stored. */
  @GuardedBy("this") private final Set<Id> discarded = new HashSet<>();

  /** Whether the current query may have read rows that the database has lost. */
  @GuardedBy("this") private boolean readDiscarded;

  @GuardedBy("this") private int main;

  @GuardedBy("this") private int express;

  @GuardedBy("this") private int turns;

  @GuardedBy("this") private int expressLimit;

  @GuardedBy("this") private boolean mayCatchUp;

  /**
   * Allows the express lane to send up to eight reminders in addition to those that it has in
   * flight. Called about twice per second.
   */
  synchronized void tick() {
    expressLimit = Math.min(LANE_SIZE, express + EXPRESS_SLOTS_PER_TICK);
    mayCatchUp = express == 0;
  }

  /** Returns whether the express lane may send reminders of any age, at most once per tick. */
  synchronized boolean tryCatchUp() {
    boolean allowed = mayCatchUp;
    mayCatchUp = false;
    return allowed;
  }

  /** Marks the start of a query, whose result reflects all deliveries that have completed. */
  synchronized void beginRead() {
    releasedDuringRead.clear();
    readDiscarded = false;
  }

  synchronized int inFlight() {
    return inFlight.size();
  }

  synchronized int availableSlots(Lane lane) {
    return switch (lane) {
      case MAIN -> LANE_SIZE - main;
      case EXPRESS -> Math.max(0, expressLimit - express);
      case TURNS -> LANE_SIZE - turns;
    };
  }

  /**
   * Acquires a slot. Returns false if the lane is full, or if the reminder has been in flight at
   * any time since {@link #beginRead}.
   */
  synchronized boolean tryAcquire(Lane lane, String key, String name) {
    Id id = new Id(key, name);
    if (readDiscarded
        || availableSlots(lane) == 0
        || releasedDuringRead.contains(id)
        || inFlight.putIfAbsent(id, lane) != null) {
      return false;
    }
    adjustCount(lane, 1);
    return true;
  }

  synchronized void discardAll() {
    discarded.addAll(inFlight.keySet());
    readDiscarded = true;
  }

  synchronized boolean isDiscarded(String key, String name) {
    return discarded.contains(new Id(key, name));
  }

  synchronized void release(String key, String name) {
    Id id = new Id(key, name);
    releasedDuringRead.add(id);
    discarded.remove(id);
    Lane lane = inFlight.remove(id);
    if (lane != null) {
      adjustCount(lane, -1);
    }
  }

  @GuardedBy("this") private void adjustCount(Lane lane, int delta) {
    switch (lane) {
      case MAIN -> main += delta;
      case EXPRESS -> express += delta;
      case TURNS -> turns += delta;
    }
  }
}
