package io.actormesh.router.resilience;

import java.util.Set;

/**
 * A caller's report to other callers about failing endpoints and nodes. Each report replaces the
 * caller's previous report.
 *
 * @param suspected the endpoints and nodes that this caller has ejected or cannot reach
 * @param refuted the endpoints and nodes that other callers suspect but that still reply to this
 *     caller
 */
public record SuspicionReport(Set<SuspectId> suspected, Set<SuspectId> refuted) {

  /** The empty report. */
  public static final SuspicionReport NONE = new SuspicionReport(Set.of(), Set.of());

  public SuspicionReport {
    suspected = Set.copyOf(suspected);
    refuted = Set.copyOf(refuted);
  }
}
