package io.actormesh.router.cluster;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The selection of endpoints in other clusters for one service. Thread-safe. */
final class RemoteRouting {

  private final String service;
  private final RemoteEndpoints endpoints;
  private final RandomGenerator random;

  RemoteRouting(String service, RemoteEndpoints endpoints, RandomGenerator random) {
    this.service = service;
    this.endpoints = endpoints;
    this.random = random;
  }

  /**
   * Picks the cluster's untried endpoint with the fewest calls in flight. Returns a last resort,
   * such as a draining ingress, only if no endpoint is selectable.
   */
  Optional<Endpoint> pick(String cluster, RoutedCall call) {
    List<Endpoint> candidates = endpoints.of(cluster, service);
    int start = candidates.isEmpty() ? 0 : random.nextInt(candidates.size());
    Endpoint best = null;
    for (int i = 0; i < candidates.size(); i++) {
      Endpoint next = candidates.get((start + i) % candidates.size());
      boolean eligible = (next.selectable() || next.lastResort()) && !call.tried(next);
      if (eligible && (best == null || isBetter(next, best))) {
        best = next;
      }
    }
    return best == null ? Optional.empty() : best.picked();
  }

  private static boolean isBetter(Endpoint candidate, Endpoint best) {
    return candidate.selectable() == best.selectable()
        ? candidate.inFlight() < best.inFlight()
        : candidate.selectable();
  }

  /**
   * Returns a selectable endpoint of the first failover cluster that has one. Otherwise returns the
   * local pick or, if that is empty, a remote last resort.
   *
   * @param local the result of the local pick, which is empty or not selectable
   */
  Optional<Endpoint> failOver(List<String> clusters, Optional<Endpoint> local, RoutedCall call) {
    Optional<Endpoint> lastResort = local;
    for (String cluster : clusters) {
      Optional<Endpoint> picked = pick(cluster, call);
      if (picked.isPresent() && picked.get().selectable()) {
        return picked;
      }
      lastResort = lastResort.isPresent() ? lastResort : picked;
    }
    return lastResort;
  }

  /** Returns all endpoints of the given clusters, including those that accept no calls. */
  List<Endpoint> endpoints(Stream<String> clusters) {
    return clusters.distinct().flatMap(name -> endpoints.of(name, service).stream()).toList();
  }
}
