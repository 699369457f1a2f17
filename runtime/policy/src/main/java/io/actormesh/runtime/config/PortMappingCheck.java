package io.actormesh.runtime.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects a node behind NAT whose link port is ephemeral and therefore cannot be mapped.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PortMappingCheck {

  private PortMappingCheck() {}

  /**
   * Returns a warning if other nodes probably cannot reach the link port. May block on a DNS
   * lookup.
   */
  public static Optional<Finding> check(NodeSettings settings) {
    if (settings.link().port() != 0 || !isBehindNat(settings)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(
            "actormesh.link.port",
            "",
            "the cluster port is mapped through NAT, but the link listens on a random port, so"
                + " other nodes cannot call the services of this node",
            "Set actormesh.link.port (MESH_LINK_PORT) to a fixed port, and map that port too"));
  }

  private static boolean isBehindNat(NodeSettings settings) {
    NodeSettings.Node node = settings.node();
    NodeSettings.Cluster cluster = settings.cluster();
    return (cluster.port() != 0 && cluster.port() != cluster.bindPort())
        || (!node.host().equals(node.bindHost()) && isNonLocalAddress(node.host()));
  }

  private static boolean isNonLocalAddress(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null;
    } catch (IOException unresolvable) {
      return false;
    }
  }
}
