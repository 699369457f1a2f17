package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The limits on the attempts of all lanes on one node. Only young attempts count against the
 * consumer's concurrency, and lanes that may hang get only a part of the slow slots.
 *
 * <p>A lane that hangs looks like any other until its first timeout. Lanes that have been idle
 * therefore have a reserve, which admits new attempts so slowly that it lasts for a whole timeout
 * even if all of them hang. Times are in milliseconds. Not thread-safe.
 */
final class LaneSlots {
  private static final long YOUNG_FOR = 100;

  /** The number of attempts that each permit of the reserve starts per timeout, if all hang. */
  private static final int STARTS_PER_PERMIT = 15;

  /** The slot of one attempt. */
  static final class Slot {
    private final long since;
    private final boolean quick;

    private Slot(long since, boolean quick) {
      this.since = since;
      this.quick = quick;
    }
  }

  private final ConsumerSettings settings;
  private final int reserve;
  private final Set<Slot> young = new LinkedHashSet<>();
  private final Set<Slot> permits = new LinkedHashSet<>();
  private int total;
  private int quick;

  LaneSlots(ConsumerSettings settings) {
    this.settings = settings;
    this.reserve = settings.slowSlots() / 4;
  }

  /** Returns the number of attempts that may start without the reserve. */
  int room(long now) {
    age(young, now - YOUNG_FOR);
    return Math.min(settings.concurrency() - young.size(), regular() - total);
  }

  /** Returns the number of further attempts that lanes which are not quick may have. */
  int roomUnlessQuick() {
    return regular() - reserve - (total - quick);
  }

  /**
   * Returns the number of attempts that may start in the reserve.
   *
   * @param fresh whether the lane has just become ready. Others get only half of the permits
   */
  int roomInReserve(boolean fresh, long now) {
    age(permits, now - settings.timeout().toMillis() / STARTS_PER_PERMIT);
    int limit = reserve / STARTS_PER_PERMIT / (fresh ? 1 : 2);
    return Math.min(limit - permits.size(), regular() + 2 * reserve - total);
  }

  private int regular() {
    return settings.concurrency() + settings.slowSlots();
  }

  private static void age(Set<Slot> slots, long limit) {
    for (Iterator<Slot> all = slots.iterator(); all.hasNext() && all.next().since <= limit; ) {
      all.remove();
    }
  }

  Slot acquire(LaneTurns.Turn turn, long now) {
    Slot slot = new Slot(now, turn.quick());
    (turn.inReserve() ? permits : young).add(slot);
    total++;
    quick += slot.quick ? 1 : 0;
    return slot;
  }

  void release(Slot slot) {
    young.remove(slot);
    permits.remove(slot);
    total--;
    quick -= slot.quick ? 1 : 0;
  }
}
