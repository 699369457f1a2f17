package io.actormesh.router.cluster;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.CallerLocality;
import io.actormesh.router.CallerRing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Derives this node's locality from the registry. */
final class LocalityTracker {

  private LocalityTracker() {}

  static CallerLocality of(RegistrySnapshot snapshot) {
    NodeEntry self = snapshot.entry(snapshot.self()).orElse(null);
    if (self == null) {
      return CallerLocality.UNKNOWN;
    }
    Set<String> services = self.services().keySet();
    Map<String, Integer> peers = new HashMap<>();
    List<NodeDescriptor> zonePeers = new ArrayList<>();
    for (NodeEntry entry : snapshot.entries().values()) {
      boolean active =
          entry.id().equals(self.id()) || snapshot.candidateNodes().contains(entry.id());
      String zone = entry.node().zone();
      boolean peer = active && entry.services().keySet().equals(services);
      if (peer && zone.equals(self.node().zone())) {
        zonePeers.add(entry.node());
      }
      // Nodes without a zone are not counted. They spread their calls evenly over all endpoints, so
      // they do not shift load between zones.
      if (peer && !zone.isEmpty()) {
        peers.merge(zone, 1, Integer::sum);
      }
    }
    NodeDescriptor node = self.node();
    zonePeers.sort(Comparator.comparing(peer -> peer.id().address(), CallerRing.NODE_ORDER));
    CallerRing ring =
        new CallerRing(
            zonePeers.stream().map(NodeDescriptor::labels).toList(), zonePeers.indexOf(node));
    return new CallerLocality(node.zone(), node.labels(), peers, ring);
  }
}
