package io.actormesh.runtime.node.network;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.Endpoint;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.LinkTransport;
import io.actormesh.runtime.link.LocalLink;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the link to each endpoint's node, and marks a node unhealthy while its link is down or
 * unresponsive.
 */
public final class LinkDirectory {

  private record OpenLink(LinkPeer peer, Link link) {}

  private final LocalLink local;
  private final LocalLink closedLink;
  private final LinkTransport transport;
  private final EndpointDirectory endpoints;
  private final Map<NodeId, OpenLink> openLinks = new ConcurrentHashMap<>();
  private final Ticker ticker;
  private final Map<NodeId, Long> unusableSinceNanos = new ConcurrentHashMap<>();

  /** Whether this node has made a call. Until then, idle links would only cost their pings. */
  private volatile boolean hasCalled;

  LinkDirectory(
      LocalLink local,
      LocalLink closedLink,
      LinkTransport transport,
      EndpointDirectory endpoints,
      Ticker ticker) {
    this.ticker = ticker;
    this.local = local;
    this.closedLink = closedLink;
    closedLink.close();
    this.transport = transport;
    this.endpoints = endpoints;
  }

  public Link linkTo(Endpoint endpoint) {
    if (!hasCalled) {
      hasCalled = true;
    }
    if (endpoint.info().local()) {
      return local;
    }
    Object ownLink = endpoint.link();
    if (ownLink != null) {
      return (Link) ownLink;
    }
    return linkTo(new NodeId(endpoint.id().node(), endpoint.id().incarnation()));
  }

  /** Returns the link to another node, which need not host a service. */
  Link linkTo(NodeId node) {
    OpenLink existing = openLinks.get(node);
    return existing == null ? open(node) : existing.link();
  }

  /**
   * Closes the links to nodes that have left the cluster, passes the reachability of the other
   * nodes to their links, and opens links to new nodes that host keyed services.
   */
  public void onRegistryChanged(RegistrySnapshot snapshot) {
    for (NodeId node : openLinks.keySet()) {
      if (!snapshot.entries().containsKey(node)) {
        close(node);
      }
    }
    openLinks.forEach(
        (node, open) -> open.link().setPeerUnreachable(snapshot.unreachable().contains(node)));
    unusableSinceNanos.keySet().retainAll(snapshot.entries().keySet());
    if (hasCalled) {
      endpoints.routes().stream().filter(ServiceRoute::isKeyed).forEach(this::preconnect);
    }
  }

  /**
   * Opens links to the ready endpoints of a keyed service in advance. Partitions are about to move
   * to those endpoints, and the first calls after a move would otherwise wait for a connection to
   * be established.
   */
  private void preconnect(ServiceRoute route) {
    for (Endpoint endpoint : route.endpoints().endpoints()) {
      if (endpoint.selectable()) {
        var unused = linkTo(endpoint);
      }
    }
  }

  /**
   * Opens a link to every other ready node that hosts a service, and returns the link states by
   * node name.
   */
  public Map<String, LinkState> openToAllHosts(NodeId self) {
    Map<String, LinkState> states = new HashMap<>();
    for (NodeEntry entry : endpoints.snapshot().entries().values()) {
      NodeId id = entry.node().id();
      if (!id.equals(self) && entry.state() == NodeState.READY && !entry.services().isEmpty()) {
        states.put(entry.node().name(), open(id).state());
      }
    }
    return states;
  }

  /** Updates the health of a peer's endpoints when the state of its link changes. */
  void onState(LinkPeer peer, LinkState previous, LinkState current, String reason) {
    NodeId node = new NodeId(peer.nodeAddress(), peer.incarnation());
    if (current.usable()) {
      unusableSinceNanos.remove(node);
    } else {
      unusableSinceNanos.putIfAbsent(node, ticker.nowNanos());
    }
    endpoints.health(node).mark(toContact(current));
  }

  /**
   * Returns the {@link Ticker} time at which the link to a node became unusable, or the current
   * time if the link is usable.
   */
  public long unusableSince(NodeId node) {
    return unusableSinceNanos.getOrDefault(node, ticker.nowNanos());
  }

  private static Contact toContact(LinkState state) {
    return switch (state) {
      case CONNECTING -> Contact.UNTRIED;
      case UP -> Contact.REACHED;
      case SILENT -> Contact.SILENT;
      case DOWN -> Contact.LOST;
      case DRAINING, CLOSED -> Contact.LEAVING;
    };
  }

  private Link open(NodeId node) {
    NodeEntry entry = endpoints.snapshot().entries().get(node);
    if (entry == null) {
      // The node left the cluster after its endpoint was picked. A closed link fails the call
      // without starting it, so the call is retried on another endpoint.
      return closedLink;
    }
    return openLinks.computeIfAbsent(node, id -> connect(peer(entry, id))).link();
  }

  private OpenLink connect(LinkPeer peer) {
    return new OpenLink(peer, transport.to(peer));
  }

  private void close(NodeId node) {
    OpenLink closed = openLinks.remove(node);
    if (closed != null) {
      transport.forget(closed.peer());
    }
  }

  private static LinkPeer peer(NodeEntry entry, NodeId id) {
    return new LinkPeer(
        entry.node().name(),
        id.address(),
        id.incarnation(),
        entry.node().linkHost(),
        entry.node().linkPort());
  }
}
