package io.actormesh.runtime.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds nodes that have not applied the latest revision of a policy. */
final class OutdatedPolicies {

  private OutdatedPolicies() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    Map<String, Long> latest = new TreeMap<>();
    for (NodeSnapshot node : snapshot.nodes()) {
      node.reported()
          .policies()
          .forEach((name, revision) -> latest.merge(name, revision, Math::max));
    }
    return snapshot.nodes().stream()
        .filter(node -> node.reported().responded())
        .flatMap(
            node ->
                latest.entrySet().stream()
                    .flatMap(policy -> of(node, policy.getKey(), policy.getValue(), snapshot)));
  }

  private static Stream<MeshFinding> of(
      NodeSnapshot node, String policy, long latest, MeshSnapshot snapshot) {
    List<String> rejectionReasons =
        node.reported().rejectedPolicies().getOrDefault(policy, List.of());
    if (!rejectionReasons.isEmpty()) {
      return Stream.of(
          finding(
              policy,
              Severity.ERROR,
              "Node "
                  + node.name()
                  + " rejected the policy: "
                  + String.join("; ", rejectionReasons),
              "Change the policy or upgrade the node. See 'meshctl policies history "
                  + policy
                  + "'."));
    }
    long nodeRevision = node.reported().policies().getOrDefault(policy, 0L);
    return nodeRevision >= latest || node.inTransition()
        ? Stream.empty()
        : Stream.of(
            finding(
                policy,
                Severity.WARNING,
                "Node "
                    + node.name()
                    + " still uses revision "
                    + nodeRevision
                    + ", but other nodes use revision "
                    + latest
                    + ".",
                MissingMajority.affectsObserver(snapshot)
                    ? "The node catches up when the mesh has a majority again, at the latest."
                    : "The node normally catches up within seconds. If it does not, check its log."));
  }

  private static MeshFinding finding(
      String policy, Severity severity, String explanation, String fix) {
    return new MeshFinding(FindingCode.POLICIES, severity, "policy " + policy, explanation, fix);
  }
}
