package io.actormesh.runtime.tap;

import java.util.ArrayList;
import java.util.List;

/**
 * A tap that captures this node's calls for a subscriber, which may be on another node. Accessed
 * only by the {@link TapCoordinator} actor.
 */
final class ServedTap {

  /**
   * The maximum number of calls per batch. Even with all headers, a batch of this size stays well
   * below Artery's frame size of 256 KiB.
   */
  private static final int MAX_BATCH_SIZE = 20;

  private final OpenTap tap;
  private long renewedAtTick;

  ServedTap(OpenTap tap) {
    this.tap = tap;
  }

  OpenTap tap() {
    return tap;
  }

  void renewedAtTick(long tick) {
    renewedAtTick = tick;
  }

  long renewedAtTick() {
    return renewedAtTick;
  }

  /** Drains the tap into batches. Returns an empty list if no calls were captured or dropped. */
  List<TapBatch> drainBatches(String node) {
    List<TappedCall> calls = tap.drain();
    long dropped = tap.takeDropped();
    List<TapBatch> batches = new ArrayList<>();
    for (int from = 0; from < calls.size(); from += MAX_BATCH_SIZE) {
      int to = Math.min(calls.size(), from + MAX_BATCH_SIZE);
      batches.add(new TapBatch(node, calls.subList(from, to), 0));
    }
    if (dropped > 0) {
      batches.add(new TapBatch(node, List.of(), dropped));
    }
    return batches;
  }
}
