package io.actormesh.router;

import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The location of the calling node and the distribution of callers across zones.
 *
 * @param zone the zone of the calling node, or an empty string
 * @param labels the labels of the calling node
 * @param peers the number of peers in each zone, including the calling node. A peer is a node that
 *     hosts the same services as the calling node and is therefore assumed to make a similar number
 *     of calls. Nodes without a zone are not counted
 * @param ring the peers in the zone of the calling node, among which endpoints are divided into
 *     subsets
 * @hidden
 */
@ApiStatus.Internal
public record CallerLocality(
    String zone, Map<String, String> labels, Map<String, Integer> peers, CallerRing ring) {

  /** A caller whose location is unknown. */
  public static final CallerLocality UNKNOWN = new CallerLocality("", Map.of(), Map.of());

  public CallerLocality {
    labels = Map.copyOf(labels);
    peers = Map.copyOf(peers);
  }

  /** Creates the locality of a caller that does not use subsets. */
  public CallerLocality(String zone, Map<String, String> labels, Map<String, Integer> peers) {
    this(zone, labels, peers, CallerRing.UNKNOWN);
  }

  /** Returns the fraction of callers that are in the given zone, from 0 to 1. */
  public double callerFraction(String inZone) {
    double total = peers.values().stream().mapToInt(Integer::intValue).sum();
    return total == 0 ? 0 : peers.getOrDefault(inZone, 0) / total;
  }

  /**
   * Returns the value of the caller's label with the given name, or an empty string if the label is
   * absent. The name {@code zone} refers to the caller's zone.
   */
  public String label(String name) {
    return name.equals("zone") ? zone : labels.getOrDefault(name, "");
  }
}
