package io.actormesh.runtime.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects a node whose host name resolves to a loopback address, as the name of a Debian machine
 * does by default.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HostNameCheck {

  private HostNameCheck() {}

  /** Returns a warning if other machines cannot reach the node. May block on a DNS lookup. */
  public static Optional<Finding> check(NodeSettings settings) {
    String host = settings.node().host();
    if (!settings.secured() || !host.equals(settings.node().bindHost())) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(host))
          .filter(InetAddress::isLoopbackAddress)
          .map(
              address ->
                  Finding.warning(
                      "actormesh.cluster.host",
                      "",
                      host
                          + " resolves to the loopback address "
                          + address.getHostAddress()
                          + ", so other machines cannot reach this node",
                      "Set actormesh.cluster.host (MESH_HOST) to the machine's network address, or correct the name in /etc/hosts"));
    } catch (UnknownHostException reportedWhenBinding) {
      return Optional.empty();
    }
  }
}
