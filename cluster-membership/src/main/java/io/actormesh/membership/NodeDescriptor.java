package io.actormesh.membership;

import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The static properties that a node publishes at startup.
 *
 * @param id the address and incarnation of the node
 * @param name the human-readable name; it should be unique, but this is not enforced
 * @param zone the failure domain for zone-aware routing, or {@code ""} if zones are not used
 * @param version the application version, such as {@code 1.4.2}
 * @param labels arbitrary key-value pairs for routing rules and operators
 * @param linkHost the host that other nodes connect to for the data link
 * @param linkPort the port of the data link, or 0 if the node has none
 * @param httpPort the port of the HTTP ingress, or 0 if the node has none
 * @param adminPort the admin port, or 0 if the node has none
 * @param codecs the codecs that the node reads in addition to the standard ones
 * @hidden
 */
@ApiStatus.Internal
public record NodeDescriptor(
    NodeId id,
    String name,
    String zone,
    String version,
    Map<String, String> labels,
    String linkHost,
    int linkPort,
    int httpPort,
    int adminPort,
    Set<String> codecs) {

  private static final int MAX_PORT = 65535;

  public NodeDescriptor {
    if (name.isBlank()) {
      throw new IllegalArgumentException("name: '" + name + "' (expected: not blank)");
    }
    labels = Map.copyOf(labels);
    codecs = Set.copyOf(codecs);
    requirePort("linkPort", linkPort);
    requirePort("httpPort", httpPort);
    requirePort("adminPort", adminPort);
  }

  /** Creates the properties of a node without additional codecs. */
  public NodeDescriptor(
      NodeId id,
      String name,
      String zone,
      String version,
      Map<String, String> labels,
      String linkHost,
      int linkPort,
      int httpPort,
      int adminPort) {
    this(id, name, zone, version, labels, linkHost, linkPort, httpPort, adminPort, Set.of());
  }

  private static void requirePort(String portName, int port) {
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          portName + ": " + port + " (expected: 0 to " + MAX_PORT + ")");
    }
  }
}
