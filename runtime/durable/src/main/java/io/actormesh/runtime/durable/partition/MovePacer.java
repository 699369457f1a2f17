package io.actormesh.runtime.durable.partition;

import java.time.Duration;

/**
 * Decides when the next partition move may start. A move adds load to all nodes and takes longer
 * when they are busy. Each move is therefore followed by a pause that is proportional to the
 * duration of the move. This class is not thread-safe.
 */
final class MovePacer {

  /**
   * The delay before rebalancing after a node becomes ready, because a new node is still loading
   * policies and JIT-compiling code.
   */
  private static final long DELAY_AFTER_READY_NANOS = Duration.ofSeconds(1).toNanos();

  /** The minimum interval between rebalancing moves. */
  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The length of the pause after a rebalancing move, as a multiple of the move's duration.
   * Partitions are therefore moving at most 20% of the time.
   */
  private static final int PAUSE_FACTOR = 4;

  /**
   * The maximum pause between rebalancing moves. The time that partitions remain unallocated after
   * a crash is measured as a very long move, which would otherwise cause a long pause even though
   * the nodes are not busy.
   */
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  private long lastIdleNanos;
  private long lastMovingNanos;
  private long lastMoveDurationNanos;
  private long nextRebalanceNanos;

  MovePacer(long nowNanos) {
    lastIdleNanos = nowNanos;
    lastMovingNanos = nowNanos;
    nextRebalanceNanos = nowNanos;
  }

  /** Records whether any partition is currently moving. */
  void update(long nowNanos, boolean moving) {
    if (moving) {
      lastMovingNanos = nowNanos;
      lastMoveDurationNanos = nowNanos - lastIdleNanos;
    } else {
      lastIdleNanos = nowNanos;
    }
  }

  /** Postpones rebalancing because a node is starting, has just become ready, or is draining. */
  void onMembershipChange(long nowNanos) {
    nextRebalanceNanos = nowNanos + DELAY_AFTER_READY_NANOS;
  }

  /**
   * Returns whether a rebalancing move may start now. If so, this method also sets the earliest
   * start time of the next move. Unlike a drain, rebalancing has no deadline, so its pauses are
   * never shortened.
   */
  boolean tryRebalance(long nowNanos) {
    long pauseNanos = Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * lastMoveDurationNanos);
    if (nowNanos - nextRebalanceNanos < 0 || nowNanos - lastMovingNanos < pauseNanos) {
      return false;
    }
    nextRebalanceNanos = nowNanos + MIN_INTERVAL_NANOS;
    return true;
  }

  /**
   * Returns whether a draining node may hand off its next partition. The pause after a move
   * normally equals the duration of that move, but is shortened so that the move and the pause
   * together fit within {@code timePerStep}.
   *
   * @param timePerStep the time budget for each remaining batch of moves
   */
  boolean mayHandOff(long nowNanos, Duration timePerStep) {
    return nowNanos - lastMovingNanos
        >= Math.min(lastMoveDurationNanos, timePerStep.toNanos() - lastMoveDurationNanos);
  }
}
