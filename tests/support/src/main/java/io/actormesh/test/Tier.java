package io.actormesh.test;

/** The size of a test's input in the current run. An IDE runs every test at its full size. */
public final class Tier {

  private Tier() {}

  /** Returns false in the quick suite and in the gate. */
  public static boolean isFull() {
    return !Boolean.getBoolean("test.short");
  }

  /** Returns the number of seeds or random inputs, which is an eighth outside the full suite. */
  public static int seeds(int full) {
    return isFull() ? full : (full + 7) / 8;
  }
}
