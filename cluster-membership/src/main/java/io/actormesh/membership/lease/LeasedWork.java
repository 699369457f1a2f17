package io.actormesh.membership.lease;

/**
 * Work that only one node may run at a time, and that therefore needs the {@link MajorityLease}.
 * The lease's thread calls these methods, so they must not block, take a contended lock or log.
 */
public interface LeasedWork {

  /**
   * Returns whether a database rejects the writes of this work after a takeover. Other work gets
   * more time to finish on an isolated node, which delays the failover after a crash.
   */
  boolean isFenced();

  /** Returns whether any actor of this work has not terminated yet. */
  boolean isRunning();

  /**
   * Starts to stop all actors of this work, without waiting for their calls. The process halts if
   * the work is still running when the lease expires.
   */
  void stop();

  /** Signals that the node holds the lease again after {@link #stop}. */
  default void resume() {}
}
