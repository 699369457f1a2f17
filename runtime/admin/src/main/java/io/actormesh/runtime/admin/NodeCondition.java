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
 * @param diagnostics the data from which a mesh check finds causes
 */
public record NodeCondition(
    long clockMillis,
    Map<String, Long> certificates,
    Map<String, Long> policies,
    Map<String, List<String>> refusedPolicies,
    long requests,
    Map<String, Long> refusedRequests,
    NodeDiagnostics diagnostics) {

  /** The placeholder in statistics that carry no status. */
  static final NodeCondition NONE =
      new NodeCondition(
          0,
          Map.of(),
          Map.of(),
          Map.of(),
          0,
          Map.of(),
          new NodeDiagnostics(List.of(), "", Map.of()));

  public NodeCondition {
    certificates = Map.copyOf(certificates);
    policies = Map.copyOf(policies);
    refusedPolicies = Map.copyOf(refusedPolicies);
    refusedRequests = Map.copyOf(refusedRequests);
  }
}
