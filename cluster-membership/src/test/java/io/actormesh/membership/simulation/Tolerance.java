package io.actormesh.membership.simulation;

import java.util.BitSet;

/** The harm that a schedule's faults may do. Machines are identified by their numbers. */
final class Tolerance {

  /** The machines whose processes may be downed, halt or restart their work. */
  final BitSet mayEnd = new BitSet();

  /** The further machines whose processes may restart their work. */
  final BitSet mayRestartWork = new BitSet();

  /** The maximum number of machines in {@link #mayEnd} that may be harmed. */
  int maxHarmed = Integer.MAX_VALUE;

  @Override
  public String toString() {
    String limit = maxHarmed == Integer.MAX_VALUE ? "" : " (at most " + maxHarmed + ")";
    return "may end: " + mayEnd + limit + ", may restart work: " + mayRestartWork;
  }
}
