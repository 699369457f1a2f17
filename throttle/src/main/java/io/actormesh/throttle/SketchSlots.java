package io.actormesh.throttle;

import org.jetbrains.annotations.ApiStatus;

/**
 * The hash function that maps each caller to 4 of the 65,536 slots of a count-min sketch, so that
 * two callers rarely share all of their slots. A sketch with fewer slots uses the low bits of each
 * slot index.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SketchSlots {

  /** The total number of slots. */
  public static final int SLOT_COUNT = 1 << 16;

  /** The number of slots per caller. */
  public static final int SLOTS_PER_CALLER = 4;

  private SketchSlots() {}

  /**
   * Returns the caller's four 16-bit slot indexes packed into a long, computed with the SplitMix64
   * finalizer.
   */
  public static long of(int caller) {
    long bits = (caller + 1L) * 0x9E3779B97F4A7C15L;
    bits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
    return bits ^ bits >>> 31;
  }

  /**
   * Returns one of the four 16-bit slot indexes that are packed into {@code slots}.
   *
   * @param slots the packed indexes that {@link #of} returned
   * @param index which of the four to return, from 0 to 3
   */
  public static int slot(long slots, int index) {
    return (int) (slots >>> (index * 16)) & SLOT_COUNT - 1;
  }
}
