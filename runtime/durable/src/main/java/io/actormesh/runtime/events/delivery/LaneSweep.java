package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.LaneStore.LanePage;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The periodic search for lanes with ready events, which finds them after a start, a move or a lost
 * nudge. Times are in milliseconds. Not thread-safe.
 */
final class LaneSweep {
  private static final int LANES_PER_MILLI = 4;

  private BitSet held = new BitSet();

  /** The last examined lane of each partition that the current sweep has not finished. */
  private final Map<Integer, String> cursors = new HashMap<>();

  private boolean busy;
  private long due = Long.MIN_VALUE;
  private long examined;

  /** Sets the partitions of this node. New ones are searched immediately. */
  void setHeld(BitSet current) {
    if (!current.equals(held)) {
      current.stream().filter(index -> !held.get(index)).forEach(index -> cursors.put(index, ""));
      cursors.keySet().removeIf(index -> !current.get(index));
      held = current;
    }
  }

  /**
   * Returns the next step, or null.
   *
   * @param nothingPending whether a periodic sweep would probably find nothing
   */
  Task.@Nullable FindLanes next(boolean nothingPending, long now) {
    if (busy) {
      return null;
    }
    if (cursors.isEmpty() && now >= due && !nothingPending) {
      examined = 0;
      held.stream().forEach(index -> cursors.put(index, ""));
    }
    if (cursors.isEmpty()) {
      return null;
    }
    busy = true;
    Task.FindLanes step = new Task.FindLanes(Map.copyOf(cursors));
    cursors.clear();
    return step;
  }

  void onFound(LanePage page, long now) {
    examined += page.examined();
    // A partition that was gained again in the meantime starts from its beginning.
    page.rest().forEach(cursors::putIfAbsent);
    due = now + Math.max(PartitionScans.SWEEP_INTERVAL, examined / LANES_PER_MILLI);
    busy = false;
  }
}
