package io.actormesh.runtime.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This node's view of the nodes and services in the mesh. Queries read only local state, so they
 * return quickly and may be called from any thread.
 */
public interface MeshView {

  /** Returns the members of the mesh, including this node. */
  List<NodeView> nodes();

  /** Returns the services that are hosted by at least one member. */
  List<ServiceSummary> services();

  /** Returns a service with its endpoints, or empty if no member hosts the service. */
  Optional<ServiceView> service(String name);

  /** Returns the contract schema of a service on each hosting node, keyed by node name. */
  Map<String, String> schemas(String service);

  /** Returns the current time according to this node's clock. */
  Instant now();

  /** Returns the time of the application clock, which differs from {@link #now} only in tests. */
  default Instant applicationTime() {
    return now();
  }

  /**
   * Returns this node's most recent mirroring mismatches for a service. A mismatch is a call whose
   * outcome differed from the outcome of its mirrored copy.
   */
  List<Map<String, Object>> mirrored(String service);

  /**
   * Returns the effective policy of a service on this node with the origin of each value, or empty
   * if the service is unknown. The result consists of maps, lists, strings, numbers and booleans.
   */
  Optional<Map<String, Object>> policy(String service);

  /**
   * Explains how this node would route a call to a service, or returns empty if no member hosts the
   * service. The result consists of maps, lists, strings, numbers and booleans.
   *
   * @param attributes the attributes of the call, such as {@code operation} or {@code
   *     header:x-canary}
   */
  Optional<Map<String, Object>> explain(String service, Map<String, String> attributes);

  /**
   * Describes the route that a request to this node's ingress would match, or returns empty if the
   * node has no ingress.
   *
   * @throws IllegalArgumentException if the method or the URL is invalid
   */
  default Optional<Map<String, String>> explainRequest(
      String method, String url, Map<String, String> headers) {
    return Optional.empty();
  }

  /** Returns whether the policy of a service has {@code faults} rules. */
  default boolean injectsFaults(String service) {
    return false;
  }

  /**
   * Opens a link to each node that hosts a service, so that {@link #lostBy} can report the nodes
   * that this node cannot reach.
   *
   * @return whether any link is still connecting
   */
  default boolean probeLinks() {
    return false;
  }

  /**
   * Returns the names of the calling nodes that have lost contact with the given node. If no other
   * node has reported a loss but this node's link is down, the result contains only this node.
   */
  default List<String> lostBy(NodeView node) {
    return node.lostBy();
  }

  /** Returns whether this node declares the service as an external service. */
  default boolean isExternal(String service) {
    return false;
  }
}
