package io.actormesh.membership.formation.settings;

/** The behavior of an outsider after the members that it could not reach have stopped. */
public enum OutsiderMode {
  /** The node stays unready, and never takes over. */
  WAIT,
  /** The node takes over once the members have left or their leases have expired. */
  SUCCESSOR
}
