package io.actormesh.membership.formation.settings;

import java.time.Duration;
import java.util.Optional;

/**
 * A formation method that finds other nodes through a Pekko {@code ServiceDiscovery}, such as DNS,
 * Consul or Kubernetes. The node then queries the contact point of each discovered node for an
 * existing cluster. The node with the lowest address forms a new cluster only if enough nodes were
 * discovered, all of them respond, none belongs to a cluster, and the discovery result has been
 * stable for {@code stableMargin}.
 *
 * @param method the name of the discovery method, configured under {@code pekko.discovery.<method>}
 * @param name the name to look up: a DNS name, a Consul service name or a pod label value
 * @param portName the name of the contact port in the discovery source, or empty to use the
 *     fallback port
 * @param protocol the protocol of the port for SRV lookups, or empty if the source has no protocols
 * @param requiredNodes the minimum number of discovered nodes for forming a new cluster. It should
 *     equal the initial size of the mesh; with a lower value, nodes that discover each other late
 *     can form two clusters
 * @param stableMargin how long the discovery result must be unchanged before a cluster is formed; 5
 *     s by default
 * @param formsNew whether this node may form a new cluster; if not, it only joins an existing
 *     cluster
 * @param fallbackPort the contact port to use if discovery returns no port
 */
public record DiscoveredNodes(
    String method,
    String name,
    Optional<String> portName,
    Optional<String> protocol,
    int requiredNodes,
    Duration stableMargin,
    boolean formsNew,
    int fallbackPort)
    implements FormationMethod {

  /** The name of Pekko's DNS discovery method, which looks up SRV and A records. */
  public static final String DNS = "pekko-dns";

  /** The name of the Actormesh discovery method that lists pods through the Kubernetes API. */
  public static final String KUBERNETES = "actormesh-kubernetes";

  /**
   * The name of the Actormesh discovery method that lists healthy instances in Consul's catalog.
   */
  public static final String CONSUL = "actormesh-consul";

  @Override
  public String describe() {
    return method
        + " '"
        + portName.map(port -> "_" + port + "._" + protocol.orElse("tcp") + ".").orElse("")
        + name
        + "'";
  }
}
