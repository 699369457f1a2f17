package io.actormesh.membership.formation.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The validated settings of {@code actormesh.discovery}. Its {@code reference.conf} documents each
 * key.
 *
 * @param method the discovery method, as the user has named it
 * @param seeds the seed nodes to join; if empty, the discovery method finds the nodes
 */
public record DiscoverySettings(
    String method,
    List<HostPort> seeds,
    Duration seedTimeout,
    Duration joinTimeout,
    Duration lookupInterval,
    boolean formsNew,
    Set<String> lostNodes,
    OutsiderMode outsider,
    Query query) {

  /**
   * The settings of the methods that look nodes up, such as DNS.
   *
   * @param name the name to look up, or empty for the cluster name
   * @param contactPort the port of nodes that are discovered without one, or 0 for the admin port
   * @param nameservers the DNS servers, or an empty list for the operating system's servers
   * @param namespace the Kubernetes namespace, or empty for the pod's own
   */
  public record Query(
      Optional<String> name,
      Optional<String> portName,
      Optional<String> protocol,
      int contactPort,
      int requiredNodes,
      Duration stableMargin,
      List<String> nameservers,
      Optional<String> namespace,
      String podLabelSelector) {}

  /** Returns whether nodes are found by a dynamic lookup, such as DNS, rather than a seed list. */
  public boolean usesLookup() {
    return seeds.isEmpty() && !method.equals("self") && !method.equals("seeds");
  }

  /**
   * Returns the settings for joining the cluster. Seeds take precedence over the discovery method,
   * so that setting {@code MESH_SEEDS} alone is sufficient.
   *
   * @param dnsMethod the name of the Pekko discovery method that implements {@code dns}
   */
  public FormationSettings formation(
      String cluster, int adminPort, String dnsMethod, boolean hasArbiter) {
    FormationMethod alone = hasArbiter ? new ArbiterFormation() : FormationMethod.self();
    FormationMethod formation =
        usesLookup()
            ? discoveredNodes(cluster, adminPort, dnsMethod)
            : seeds.isEmpty() ? alone : FormationMethod.seeds(seeds);
    return new FormationSettings(
        formation, joinTimeout, lookupInterval, formsNew, lostNodes, outsider);
  }

  private DiscoveredNodes discoveredNodes(String cluster, int adminPort, String dnsMethod) {
    return new DiscoveredNodes(
        switch (method) {
          case "dns" -> dnsMethod;
          case "consul" -> DiscoveredNodes.CONSUL;
          case "kubernetes" -> DiscoveredNodes.KUBERNETES;
          default -> method;
        },
        query.name().orElse(cluster),
        query.portName(),
        query.portName().flatMap(named -> query.protocol()),
        query.requiredNodes(),
        query.stableMargin(),
        formsNew,
        query.contactPort() == 0 ? adminPort : query.contactPort());
  }
}
