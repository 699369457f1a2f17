package io.actormesh.router.cluster;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.ServiceBalancer;
import java.util.List;
import java.util.Optional;

/** Describes the candidates and the subset in an {@link Explanation}. */
final class ExplanationParts {

  private ExplanationParts() {}

  /** Returns a clause that describes this node's subset, or an empty string if it has none. */
  static String describeSubset(
      EndpointSet endpoints, Picker picker, ServiceBalancer balancer, RoutedCall call) {
    List<Endpoint> admitted =
        endpoints.endpoints().stream().filter(each -> picker.admits(each, call)).toList();
    long inside = admitted.stream().filter(each -> !picker.isOutsideSubset(each, call)).count();
    String reason = balancer.wideningReason(call.nowNanos());
    if (inside == admitted.size() && reason.isEmpty()) {
      return "";
    }
    return " (subset: "
        + inside
        + " of "
        + admitted.size()
        + " endpoints"
        + (reason.isEmpty() ? "" : ", widened because " + reason)
        + ")";
  }

  static Explanation.Candidate candidate(
      Endpoint endpoint, RoutedCall call, Picker picker, Optional<Endpoint> picked) {
    String exclusion = exclusion(endpoint, call, picker);
    // A session or an overflow can take a call to an endpoint outside the subset.
    if (exclusion.isEmpty()
        && !picked.equals(endpoint.picked())
        && picker.isOutsideSubset(endpoint, call)) {
      exclusion = "outside this node's subset";
    }
    return new Explanation.Candidate(
        endpoint.label(),
        endpoint.info().zone(),
        endpoint.info().version(),
        endpoint.info().weight(),
        exclusion,
        endpoint.isRemoteCluster() ? Double.NaN : picker.score(endpoint, call),
        endpoint.load().calls(call.nowNanos()));
  }

  private static String exclusion(Endpoint endpoint, RoutedCall call, Picker picker) {
    if (!endpoint.selectable()) {
      return endpoint.exclusion();
    }
    if (call.tried(endpoint)) {
      return "already tried";
    }
    return endpoint.isRemoteCluster() || picker.admits(endpoint, call) ? "" : picker.exclusion();
  }
}
