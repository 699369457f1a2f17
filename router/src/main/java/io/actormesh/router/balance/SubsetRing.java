package io.actormesh.router.balance;

import io.actormesh.router.CallerRing;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns the nodes that host a service to the nodes that call it, like Finagle's deterministic
 * aperture.
 *
 * <p>The hosts with a ready endpoint form a ring, on which each host has a segment as long as its
 * weight. The ring is divided into one equal slice per caller. A caller's subset consists of the
 * hosts whose midpoint lies in its own slice or in the next few slices. Every host therefore has
 * the same number of callers, and a node that joins or leaves moves each end of a subset by about
 * one host. The order of the hosts does not depend on the service, so services that run on the same
 * nodes have the same subsets.
 */
final class SubsetRing {

  // An ejection on all nodes needs reports from two callers.
  private static final int MIN_CALLERS_PER_HOST = 2;

  private final EndpointSet endpoints;
  private final Map<String, Long> weightsByHost = new HashMap<>();
  private long totalWeight;

  SubsetRing(EndpointSet endpoints) {
    this.endpoints = endpoints;
    for (Endpoint endpoint : endpoints.endpoints()) {
      if (isReady(endpoint)) {
        weightsByHost.merge(endpoint.id().node(), (long) endpoint.weight(), Long::sum);
        totalWeight += endpoint.weight();
      }
    }
  }

  /** Returns the lowest weight of a ready endpoint, which is the unit of capacity. */
  int unitWeight() {
    return endpoints.endpoints().stream()
        .filter(SubsetRing::isReady)
        .mapToInt(Endpoint::weight)
        .min()
        .orElse(1);
  }

  /** Returns the number of nodes that have a ready endpoint. */
  int hosts() {
    return weightsByHost.size();
  }

  /**
   * Returns the caller's subsets, narrowest first. Each contains the previous one and is about
   * twice as large. The last one contains all endpoints, including those that are not ready.
   *
   * @param minHosts the minimum number of hosts in the narrowest subset, at least 1
   */
  List<EndpointSet> subsets(CallerRing callers, int minHosts) {
    if (callers.size() <= MIN_CALLERS_PER_HOST) {
      return List.of(endpoints);
    }
    List<String> hosts = weightsByHost.keySet().stream().sorted(CallerRing.NODE_ORDER).toList();
    // A subset is sized in units of the heaviest host. One host more or less then changes its
    // weight by at most 1 / minHosts, which bounds the imbalance between hosts.
    long minWeight = minHosts * weightsByHost.values().stream().reduce(1L, Math::max);
    long minSlices = (minWeight * callers.size() + totalWeight - 1) / totalWeight;
    List<EndpointSet> subsets = new ArrayList<>();
    for (long n = Math.max(MIN_CALLERS_PER_HOST, minSlices); n < callers.size(); n *= 2) {
      subsets.add(subset(hosts, callers, n));
    }
    subsets.add(endpoints);
    return subsets;
  }

  private EndpointSet subset(List<String> hosts, CallerRing callers, long slices) {
    Set<String> members = new HashSet<>();
    long start = 0;
    for (String host : hosts) {
      long weight = weightsByHost.getOrDefault(host, 0L);
      long slice = (2 * start + weight) * callers.size() / (2 * totalWeight);
      if (Math.floorMod(slice - callers.index(), callers.size()) < slices) {
        members.add(host);
      }
      start += weight;
    }
    return endpoints.filter(each -> isReady(each) && members.contains(each.id().node()));
  }

  private static boolean isReady(Endpoint endpoint) {
    return endpoint.info().state() == EndpointState.READY && endpoint.weight() > 0;
  }
}
