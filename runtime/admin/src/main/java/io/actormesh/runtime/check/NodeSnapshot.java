package io.actormesh.runtime.check;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of one node.
 *
 * @param name the name of the node
 * @param version the application version, or an empty string if it is unknown
 * @param reachable whether the cluster considers the node reachable
 * @param lostBy the callers that have lost contact with the node
 * @param leaving whether the node is leaving the mesh
 * @param since the time at which the node entered its current state
 * @param reported the status that the node reported, or {@link Report#NONE} if it did not respond
 * @param inTransition whether the node has just started or is leaving normally, so that it may not
 *     respond
 */
public record NodeSnapshot(
    String name,
    String version,
    boolean reachable,
    List<String> lostBy,
    boolean leaving,
    Instant since,
    Report reported,
    boolean inTransition) {

  public NodeSnapshot {
    lostBy = List.copyOf(lostBy);
  }

  /** Creates the snapshot of a node that is expected to respond. */
  public NodeSnapshot(
      String name,
      String version,
      boolean reachable,
      List<String> lostBy,
      boolean leaving,
      Instant since,
      Report reported) {
    this(name, version, reachable, lostBy, leaving, since, reported, false);
  }

  /**
   * The status that a node reports about itself.
   *
   * @param responded whether the node responded
   * @param clockAhead a lower bound on how far the node's clock is ahead of the checking node's
   *     clock; negative if the clock is behind
   * @param certificates the expiry time of each certificate, keyed by the certificate's purpose
   * @param policies the effective revision of each policy, keyed by policy name
   * @param rejectedPolicies the reasons why the node rejected a policy, keyed by policy name
   * @param warnings the node's warnings, which do not affect readiness
   * @param databaseProblem the reason why the database is unavailable, or an empty string
   */
  public record Report(
      boolean responded,
      Duration clockAhead,
      Map<String, Instant> certificates,
      Map<String, Long> policies,
      Map<String, List<String>> rejectedPolicies,
      List<ReportedWarning> warnings,
      String databaseProblem) {

    /** The placeholder for a node that did not respond. */
    public static final Report NONE =
        new Report(false, Duration.ZERO, Map.of(), Map.of(), Map.of(), List.of());

    /** Creates the report of a node without a database problem. */
    public Report(
        boolean responded,
        Duration clockAhead,
        Map<String, Instant> certificates,
        Map<String, Long> policies,
        Map<String, List<String>> rejectedPolicies,
        List<ReportedWarning> warnings) {
      this(responded, clockAhead, certificates, policies, rejectedPolicies, warnings, "");
    }

    public Report {
      certificates = Map.copyOf(certificates);
      policies = Map.copyOf(policies);
      rejectedPolicies = Map.copyOf(rejectedPolicies);
      warnings = List.copyOf(warnings);
    }
  }
}
