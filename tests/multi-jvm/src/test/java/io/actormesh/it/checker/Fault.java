package io.actormesh.it.checker;

/** A step of the schedule. Each constant names the hooks of {@link Workload} that it adds. */
public enum Fault {
  /**
   * A rolling update from the previous release to this build, and to the application's next
   * release. It calls {@code during} after each start of a node.
   */
  UPDATE,
  /** A commit that waits while later ones complete, and lasts into the following faults. */
  HELD_COMMIT,
  /** Events for which a consumer's handler fails until an operator retries or skips them. */
  POISON_EVENTS,
  /** A {@link #CRASH} of a node that has just joined, whose partitions move away and back. */
  JOIN_AND_CRASH,
  /** SIGKILL for a random node, between {@code interrupt} and {@code during}. */
  CRASH,
  /**
   * SIGSTOP for the oldest node, from the end of {@code interrupt} to the end of {@code during}.
   * The other nodes remove it meanwhile, so it must then exit.
   */
  PAUSE,
  /**
   * A drain of the oldest node through the admin API, and its restart at the same address. It then
   * calls {@code during}.
   */
  DRAIN,
  /** A crash of PostgreSQL after {@code interrupt}, and its recovery. */
  DATABASE_CRASH,
  /** A clean shutdown of PostgreSQL after {@code interrupt}, and its restart. */
  DATABASE_RESTART,
  /** A crash of the primary after {@code interrupt}, and the promotion of a synchronous standby. */
  FAILOVER,
  /**
   * The loss of all nodes and the database, and a new mesh on a restored dump. The dump is taken
   * between {@code interrupt} and {@code during}, so <b>the writes of {@code during} are lost</b>.
   * The clients are paused from {@code interrupt} to {@code after}, so none of their acknowledged
   * writes may be lost, although the nodes continue their background work.
   */
  RESTORE,
  /** An {@link #UPDATE} back to the previous release. The application's release still advances. */
  ROLLBACK;

  /** Returns whether nodes only drain and join, in which case no request may fail. */
  public boolean isPlanned() {
    return isRolling() || this == DRAIN;
  }

  public boolean isRolling() {
    return this == UPDATE || this == ROLLBACK;
  }

  public boolean isCrash() {
    return this == CRASH || this == JOIN_AND_CRASH;
  }
}
