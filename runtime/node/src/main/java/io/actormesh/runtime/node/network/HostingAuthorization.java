package io.actormesh.runtime.node.network;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.tls.PeerIdentity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Prevents calls from being routed to a node that advertises a service without being authorized to
 * host it. A node's certificate determines which services it may host. Thread-safe.
 */
public final class HostingAuthorization {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(HostingAuthorization.class);

  private final EndpointDirectory endpoints;
  private final Executor executor;
  private final Map<NodeId, PeerIdentity> peers = new ConcurrentHashMap<>();
  private volatile List<String> violations = List.of();

  /**
   * Creates an instance with no known peer identities.
   *
   * @param executor the executor that rechecks all endpoints when a peer's identity becomes known,
   *     so that the check does not run on a link's event loop
   */
  HostingAuthorization(EndpointDirectory endpoints, Executor executor) {
    this.endpoints = endpoints;
    this.executor = executor;
  }

  /** Records the identity from the certificate that a peer presented on a link. */
  void onIdentity(LinkPeer peer, PeerIdentity identity) {
    if (identity.limited()) {
      peers.put(new NodeId(peer.nodeAddress(), peer.incarnation()), identity);
      executor.execute(this::reevaluate);
    }
  }

  private void reevaluate() {
    endpoints.exclude(this::exclusionReason);
    onRegistryChanged(endpoints.snapshot());
  }

  /**
   * Recomputes the warnings about unauthorized services after a registry change, and logs each new
   * warning.
   */
  public synchronized void onRegistryChanged(RegistrySnapshot snapshot) {
    if (peers.isEmpty() && violations.isEmpty()) {
      return;
    }
    peers.keySet().retainAll(snapshot.entries().keySet());
    List<String> current =
        snapshot.entries().values().stream().flatMap(this::findViolations).toList();
    current.stream()
        .filter(warning -> !violations.contains(warning))
        .forEach(warning -> LOG.warn("{}", warning));
    violations = current;
  }

  /** Returns a warning for each service that a node advertises without authorization. */
  public List<String> warnings() {
    return violations;
  }

  private Stream<String> findViolations(NodeEntry entry) {
    String name = entry.node().name() + " (" + entry.id().address() + ") ";
    return entry.services().keySet().stream()
        .sorted()
        .map(service -> exclusionReason(entry.id(), service))
        .filter(reason -> !reason.isEmpty())
        .map(reason -> name + reason + ". Calls to this service are not routed to that node.");
  }

  private String exclusionReason(NodeId node, String service) {
    PeerIdentity peer = peers.get(node);
    return peer == null || peer.mayActAs(service) ? "" : peer.hostingDeniedMessage(service);
  }
}
