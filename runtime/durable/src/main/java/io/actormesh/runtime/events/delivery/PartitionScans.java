package io.actormesh.runtime.events.delivery;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The schedule on which a node's partitions are scanned for pending keys. A partition is scanned
 * after the node has gained it, when a key did not fit into memory or is due for a retry, and
 * periodically for commits that were never reported to this node. Times are in milliseconds. Not
 * thread-safe.
 *
 * <p>A partition is <em>clean</em> if every key with a reported pending event is in memory. Only
 * then can a commit of another key be delivered without a lookup.
 */
final class PartitionScans {
  static final long SWEEP_INTERVAL = 2000;

  /** The delay of the first scan, which lets the former owner store its acknowledgements. */
  private static final long HANDOFF_DELAY = 250;

  private static final long MIN_PAUSE = 50;

  /** The average number of parked keys that scans may pass over in one millisecond. */
  private static final int PARKED_KEYS_PER_MILLI = 10;

  /** The corresponding number while a group backs off as a whole. */
  private static final int PARKED_KEYS_PER_MILLI_IN_OUTAGE = 4;

  /** The average number of rows in lanes that sweeps may pass over in one millisecond. */
  private static final int LANE_ROWS_PER_MILLI = 50;

  private static final class Partition {
    boolean clean;
    boolean scanning;

    /** Whether a key was left behind since the start of the scan. */
    boolean leftBehind;

    /** The latest time of an event that was read from the database. */
    Instant latestRead = Instant.MIN;

    long due;
    long notBefore;
    int parkedInScan;
    int parked;

    /** The number of rows in lanes that the current or last scan has passed over. */
    long inLanes;
  }

  private record Cursor(int partition, String afterKey) {}

  private final Partition[] partitions;
  private final Queue<Cursor> cursors = new ArrayDeque<>();
  private final BooleanSupplier outage;
  private BitSet held = new BitSet();
  private long parked;
  private long inLanes;

  /** Whether the database has recently had no pending event, so that a sweep would find none. */
  private boolean nothingPending;

  PartitionScans(int count, BooleanSupplier outage) {
    this.outage = outage;
    partitions = new Partition[count];
    for (int i = 0; i < count; i++) {
      partitions[i] = new Partition();
    }
  }

  /** Sets the partitions of this node, and returns whether any was lost. */
  boolean setHeld(BitSet current, long now) {
    if (current.equals(held)) {
      return false;
    }
    BitSet changed = (BitSet) current.clone();
    changed.xor(held);
    changed.stream()
        .forEach(
            index -> {
              Partition partition = partitions[index];
              onLeftBehind(index);
              setParked(partition, 0);
              resetInLanes(partition);
              partition.due = now + HANDOFF_DELAY;
              partition.notBefore = partition.due;
            });
    boolean lost = changed.intersects(held);
    held = current;
    return lost;
  }

  void setNothingPending(boolean value) {
    nothingPending = value;
  }

  boolean isClean(int partition) {
    return partitions[partition].clean;
  }

  void onRead(int partition, Instant eventTime) {
    if (isAfterAllReads(partition, eventTime)) {
      partitions[partition].latestRead = eventTime;
    }
  }

  /**
   * Returns whether no scan can have found an event of the given time. The report of a commit can
   * arrive after a scan's event has been delivered and acknowledged.
   */
  boolean isAfterAllReads(int partition, Instant eventTime) {
    return eventTime.isAfter(partitions[partition].latestRead);
  }

  boolean areAllClean() {
    return held.stream().allMatch(this::isClean);
  }

  void onLeftBehind(int partition) {
    partitions[partition].clean = false;
    partitions[partition].leftBehind = true;
  }

  /** Records that a key with pending events is not in memory, and requests a scan. */
  void scanAt(int partition, long time) {
    onLeftBehind(partition);
    partitions[partition].due = Math.min(partitions[partition].due, time);
  }

  /** Requests a scan of all partitions without a pause. */
  void scanAll(long now) {
    for (int index = held.nextSetBit(0); index >= 0; index = held.nextSetBit(index + 1)) {
      Partition partition = partitions[index];

      partition.due = Math.min(partition.due, now);
      partition.notBefore = Math.min(partition.notBefore, now + HANDOFF_DELAY);
    }
  }

  boolean isHeld(int partition) {
    return held.get(partition);
  }

  void countParked(int partition) {
    partitions[partition].parkedInScan++;
  }

  void countInLanes(int partition, int rows) {
    if (rows > 0) {
      onLeftBehind(partition);
      partitions[partition].inLanes += rows;
      inLanes += rows;
    }
  }

  private void resetInLanes(Partition partition) {
    inLanes -= partition.inLanes;
    partition.inLanes = 0;
  }

  /** Starts the scans that are due, and returns their first query, or null if none is due. */
  Task.@Nullable Probe nextProbe(long now) {
    BitSet due = new BitSet();
    long lanePause = inLanes / LANE_ROWS_PER_MILLI;
    for (int index = held.nextSetBit(0); index >= 0; index = held.nextSetBit(index + 1)) {
      Partition partition = partitions[index];
      boolean needless = nothingPending && partition.clean;
      if (!needless && !partition.scanning && now >= partition.due && now >= partition.notBefore) {
        partition.scanning = true;
        partition.leftBehind = false;

        partition.parkedInScan = 0;
        resetInLanes(partition);
        // The sweeps of all partitions are aligned, so that they share one query.
        partition.due = (Math.floorDiv(now + lanePause, SWEEP_INTERVAL) + 1) * SWEEP_INTERVAL;
        due.set(index);
      }
    }
    return due.isEmpty() ? null : new Task.Probe(due);
  }

  void onProbed(Task.Probe probe, BitSet pending, long now) {
    probe.partitions().stream()
        .forEach(
            index -> {
              if (pending.get(index)) {
                cursors.add(new Cursor(index, ""));
              } else {
                finish(index, now);
              }
            });
  }

  /** Returns the next page to read, or null. The partitions take turns. */
  Task.@Nullable Scan nextScan(int limit, long now) {
    for (Cursor cursor = cursors.poll(); cursor != null; cursor = cursors.poll()) {
      if (held.get(cursor.partition())) {
        return new Task.Scan(cursor.partition(), cursor.afterKey(), limit);
      }
      abort(cursor.partition(), now);
    }
    return null;
  }

  void continueAfter(int partition, String key) {
    cursors.add(new Cursor(partition, key));
  }

  void abort(int partition, long now) {
    scanAt(partition, now);
    finish(partition, now);
  }

  void finish(int index, long now) {
    Partition partition = partitions[index];
    partition.scanning = false;
    partition.clean = !partition.leftBehind;
    setParked(partition, partition.parkedInScan);
    int rate = outage.getAsBoolean() ? PARKED_KEYS_PER_MILLI_IN_OUTAGE : PARKED_KEYS_PER_MILLI;
    long pause = MIN_PAUSE + (partition.parked == 0 ? 0 : parked / rate);
    partition.notBefore = now + pause;
  }

  private void setParked(Partition partition, int count) {
    parked += count - partition.parked;
    partition.parked = count;
  }
}
