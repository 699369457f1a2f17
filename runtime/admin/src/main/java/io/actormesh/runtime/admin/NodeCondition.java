package io.actormesh.runtime.admin;

import java.util.List;
import java.util.Map;

/**
 * The status that a node reports along with its call statistics: clock, certificates, policies,
 * ingress requests and failed calls.
 *
 * @param clockMillis the node's clock at the time of the reply, in epoch milliseconds, or 0 if not
 *     reported
 * @param certificates the expiry time of each certificate in epoch milliseconds, keyed by the
 *     certificate's purpose
 * @param policies the effective revision of each policy, keyed by policy name
 * @param refusedPolicies the reasons why the node rejected a policy, keyed by policy name
 * @param requests the number of requests received by the node's ingress
 * @param refusedRequests the number of requests rejected by an ingress limit, by failure code
 * @param failedCalls the number of outgoing calls that failed after all attempts, by service and
 *     failure code
 * @param diagnostics the data from which a mesh check finds causes
 */
public record NodeCondition(
    long clockMillis,
    Map<String, Long> certificates,
    Map<String, Long> policies,
    Map<String, List<String>> refusedPolicies,
    long requests,
    Map<String, Long> refusedRequests,
    Map<String, Map<String, Long>> failedCalls,
    NodeDiagnostics diagnostics) {

  /** The placeholder for a node that does not report its status. */
  static final NodeCondition NONE =
      new NodeCondition(
          0,
          Map.of(),
          Map.of(),
          Map.of(),
          0,
          Map.of(),
          Map.of(),
          NodeDiagnostics.ofEarlierRelease(Map.of()));

  public NodeCondition {
    certificates = Map.copyOf(certificates);
    policies = Map.copyOf(policies);
    refusedPolicies = Map.copyOf(refusedPolicies);
    // Reports from nodes that run an older version omit these fields, so they may be null.
    refusedRequests = refusedRequests == null ? Map.of() : Map.copyOf(refusedRequests);
    failedCalls = failedCalls == null ? Map.of() : Map.copyOf(failedCalls);
    diagnostics = diagnostics == null ? NodeDiagnostics.ofEarlierRelease(failedCalls) : diagnostics;
  }
}
