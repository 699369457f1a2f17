package io.actormesh.membership.formation;

/** What a node does after members that it has seen alive, but has never reached, are gone. */
public enum OutsiderMode {
  /** The node becomes ready for stateless calls, and never takes over. */
  SERVE,
  /** The node stays unready, and never takes over. */
  WAIT,
  /** The node takes over once the members have left or their leases have expired. */
  SUCCESSOR
}
