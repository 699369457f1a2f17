package io.actormesh.membership.simulation;

import java.util.Map;
import java.util.Set;

/**
 * The result of one run.
 *
 * @param violations the first violation of each kind, in the order of their occurrence
 * @param ended the numbers of the machines on which a process was downed or halted
 * @param failoverMillis the time from the first step until work first started on another process,
 *     or -1 if no work moved
 * @param longestOutageMillis the longest time for which no process accepted calls for the singleton
 *     or for a partition, with a resolution of 100 ms
 * @param tracePosition the length of the trace at the first violation
 */
record Outcome(
    Schedule schedule,
    Map<Violation, String> violations,
    Set<Integer> ended,
    long failoverMillis,
    long longestOutageMillis,
    Trace trace,
    int tracePosition) {

  /** The kinds of failure. */
  enum Violation {
    /** The singleton or a partition runs on two nodes. */
    OVERLAP,
    /** A node accepts calls for work that another node has taken over. */
    STALE_CALL,
    /** Two disjoint groups of members serve calls. */
    SECOND_MESH,
    /** A node is downed or halts, although the schedule does not tolerate that. */
    HEALTHY_NODE_ENDED,
    /** A node stops its work, although the schedule does not tolerate that. */
    HEALTHY_WORK_STOPPED,
    /** The mesh does not become whole after all faults have ended. */
    NO_RECOVERY
  }

  private static final int TRACE_LINES = 60;

  /** Fails with the seed, the schedule and the trace if any invariant was violated. */
  Outcome assertNoViolation() {
    if (!violations.isEmpty()) {
      throw new AssertionError(this);
    }
    return this;
  }

  /** Describes the run. The trace is complete if the seed was selected with the system property. */
  @Override
  public String toString() {
    int end = violations.isEmpty() ? trace.size() : tracePosition;
    return violations
        + "\nRepeat with -D"
        + Simulation.SEED_PROPERTY
        + "="
        + schedule.seed
        + "\n"
        + schedule
        + "\n"
        + (Long.getLong(Simulation.SEED_PROPERTY) == null
            ? trace.format(end - TRACE_LINES, end)
            : trace.format(0, trace.size()));
  }
}
