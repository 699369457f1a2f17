package io.actormesh.runtime.keyed;

/**
 * Estimates how many of the entities that one operation starts are created by its call.
 * Thread-safe, except that a concurrent update may be lost.
 */
final class NewKeyShare {

  /** The cost of a wrong guess in right ones, so that the score grows above a share of 80%. */
  private static final int MISS_PENALTY = 4;

  private static final int HIGH_SCORE = 16;
  private static final int MAX_SCORE = 32;

  private volatile int score;

  boolean isHigh() {
    return score >= HIGH_SCORE;
  }

  void record(boolean created) {
    int before = score;
    score = created ? Math.min(MAX_SCORE, before + 1) : Math.max(0, before - MISS_PENALTY);
  }
}
