package io.actormesh.runtime.keyed;

/**
 * Derives the number of durable entities that fit into the heap from its measurements. A JVM cannot
 * measure an entity, so the limit scales the current number. This class is not thread-safe.
 */
final class HeapLimit {

  static final int NONE = Integer.MAX_VALUE;

  /** The number of entities that may always run, because the heap may be full of something else. */
  static final int MIN_ENTITIES = 16;

  private static final double LIMIT_FROM = 0.8;
  private static final double TARGET = 0.65;
  private static final double LIFT_BELOW = 0.4;
  private static final double FULL = 0.9;
  private static final double MAX_KEPT = 0.75;

  /** Other data can keep the heap above the target, so the limit also grows slowly up to here. */
  private static final double GROW_BELOW = 0.75;

  private static final double MIN_GROWTH_FACTOR = 1.1;

  /** The growth that lowers the limit again before a collection has shown its effect. */
  private static final double GROWTH = 0.02;

  /** The allowance for garbage in the old generation. */
  private static final double GARBAGE = 0.05;

  private int limit = NONE;
  private double ratio;
  private double ratioAtLimit;
  private double lastRetained;

  /**
   * Returns whether the old generation must be collected to tell entities from garbage. Serial GC
   * and Parallel GC would only do so once it overflows, which can leave no memory to passivate an
   * entity.
   *
   * @param retained the part of the old generation that its last collection could not free
   * @param claimed the part of the old generation that the survivors of young collections need
   */
  static boolean needsCollection(double retained, double claimed, int entities) {
    return claimed >= FULL && retained < LIMIT_FROM && entities > MIN_ENTITIES;
  }

  /**
   * Processes a measurement, and returns whether it has lowered the limit.
   *
   * @param retained the part of the old generation that its last collection could not free
   * @param promoted the part of the heap that the old generation occupies
   */
  boolean update(double retained, double promoted, int entities) {
    boolean collected = Double.compare(retained, lastRetained) != 0;
    lastRetained = retained;
    ratio = Math.max(retained, promoted - GARBAGE);
    if (ratio < LIFT_BELOW) {
      limit = NONE;
    } else if (ratio < GROW_BELOW && collected) {
      // Without a limit, the next measurement of some collectors would again find a full heap.
      limit = Math.max(limit, (int) (entities * Math.max(MIN_GROWTH_FACTOR, TARGET / ratio)));
    }
    boolean stillFull = collected && retained >= LIMIT_FROM;
    ratioAtLimit = Math.min(ratioAtLimit, ratio);
    if (ratio < LIMIT_FROM || !(limit == NONE || stillFull || ratio >= ratioAtLimit + GROWTH)) {
      return false;
    }
    ratioAtLimit = ratio;
    int before = limit;
    int fitting = (int) (entities * Math.min(MAX_KEPT, TARGET / ratio));
    limit = Math.min(limit, Math.max(MIN_ENTITIES, fitting));
    return limit < before;
  }

  /** Returns the number of entities that fit, or {@link #NONE}. */
  int limit() {
    return limit;
  }

  /** Returns whether further entities would risk an {@code OutOfMemoryError}. */
  boolean isFull() {
    return ratio >= FULL;
  }
}
