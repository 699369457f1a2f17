package io.actormesh.runtime.durable.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;

/**
 * Detects partitions that stay without an owner although the mesh is stable. A shard coordinator
 * that has missed the end of a region keeps that region's partitions forever. This class is
 * thread-safe.
 */
final class UnownedPartitions {

  /** The time without an owner, and between repairs. An allocation usually takes milliseconds. */
  static final long TIMEOUT_MILLIS = 15_000;

  private static final int MAX_REGIONS = 1_000;

  private final String service;

  /** The partitions that have had no owner since {@link #since}. */
  @GuardedBy("this") private BitSet unowned = new BitSet();

  /** The regions that a coordinator on this node has had, from the oldest to the newest. */
  @GuardedBy("this") private final Set<ActorRef> regions = new LinkedHashSet<>();

  @GuardedBy("this") private long since;

  @GuardedBy("this") private boolean overdue;

  UnownedPartitions(String service) {
    this.service = service;
  }

  /**
   * Records the partitions that nobody owns or is about to own, and returns whether a repair is
   * due.
   *
   * @param current an empty set while a failover or a drain can explain such partitions
   */
  synchronized boolean update(BitSet current, long nowMillis) {
    unowned.and(current);
    if (unowned.isEmpty()) {
      unowned = (BitSet) current.clone();
      since = nowMillis;
      overdue = false;
    }
    if (unowned.isEmpty() || nowMillis - since < TIMEOUT_MILLIS) {
      return false;
    }
    since = nowMillis;
    overdue = true;
    return true;
  }

  synchronized void onRegion(ActorRef region) {
    if (regions.add(region) && regions.size() > MAX_REGIONS) {
      regions.remove(regions.iterator().next());
    }
  }

  /** Returns the regions that may have died unnoticed. */
  synchronized List<ActorRef> regions() {
    return List.copyOf(regions);
  }

  synchronized Optional<String> warning() {
    if (!overdue) {
      return Optional.empty();
    }
    return Optional.of(
        "Service "
            + service
            + " has had "
            + unowned.cardinality()
            + " partitions without an owner for over "
            + TIMEOUT_MILLIS / 1_000
            + " s, so calls to their keys fail. The mesh is checking for dead owners. If this"
            + " warning persists, check the oldest host of the service, and restart it.");
  }
}
