package io.actormesh.runtime.events.delivery;

/**
 * The memory limits of one consumer on one node.
 *
 * @param keys the maximum number of keys in memory
 * @param events the maximum number of events, which applies separately to the events that arrive
 *     from commits and to those that are read from the database
 * @param bytes the maximum size of each of these two groups. Reads in flight can exceed it, because
 *     the size of an event is unknown before it is read
 * @param retries the maximum number of parked keys that wait in memory for each kind of retry
 */
record DeliveryLimits(int keys, int events, long bytes, int retries) {
  /** An event needs several times its size while it is decoded, so a small heap holds fewer. */
  static final DeliveryLimits DEFAULT =
      new DeliveryLimits(
          8192, 16_384, Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64), 1024);

  /** The maximum number of concurrent reads of events, which share the entities' connections. */
  static final int MAX_READS = 3;

  /** The maximum number of keys in one statement, and of events in one read. */
  static final int MAX_PAGE = 256;

  /** Returns the number of keys above which scans pause, which leaves room for new commits. */
  int scannedKeys() {
    return keys / 4;
  }

  /** Returns the number of lanes in memory above which sweeps pause. Each needs about 250 bytes. */
  int lanes() {
    return keys * 16;
  }

  int scanPage() {
    return Math.min(MAX_PAGE, scannedKeys());
  }
}
