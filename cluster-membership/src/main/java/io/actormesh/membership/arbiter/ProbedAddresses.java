package io.actormesh.membership.arbiter;

import java.util.Map;

/** The result of a round of probes that has found no mesh to join. */
public record ProbedAddresses(Map<String, Finding> findings) {

  /** The evidence about the former process at an address. */
  public enum Finding {
    /** The port refuses connections, or a process that is not a member has taken it. */
    VACANT,
    /** An operator has declared that the process has stopped. */
    LOST,
    /** The process may still be running. */
    UNKNOWN
  }
}
