package io.actormesh.runtime.node.network;

import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.LinkStateListener;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.telemetry.LinkMetrics;
import io.actormesh.runtime.tls.PeerIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Logs link state changes and forwards link events to the components that depend on them.
 * Thread-safe.
 */
final class LinkEvents implements LinkStateListener {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LinkEvents.class);

  private record Receivers(
      LinkDirectory links, EjectedEndpoints outliers, HostingAuthorization authorization) {}

  private final LinkMetrics metrics;

  /**
   * The components that receive link events, or null until they have been created. The transport
   * starts before these components, but no call is routed until this field is set.
   */
  private volatile @Nullable Receivers receivers;

  LinkEvents(LinkMetrics metrics) {
    this.metrics = metrics;
  }

  void setReceivers(
      LinkDirectory links, EjectedEndpoints outliers, HostingAuthorization authorization) {
    receivers = new Receivers(links, outliers, authorization);
  }

  @Override
  public void onState(LinkPeer peer, LinkState previous, LinkState current, String reason) {
    // Initial connections are logged at debug level, because a node connects to every peer.
    boolean routine = previous == LinkState.CONNECTING && current == LinkState.UP;
    String format = "Link to {} is {} (was {}): {}";
    if (routine) {
      LOG.debug(format, peer.name(), current, previous, reason);
    } else {
      LOG.info(format, peer.name(), current, previous, reason);
    }
    metrics.onState(peer, previous, current, reason);
    Receivers targets = receivers;
    if (targets != null) {
      targets.links.onState(peer, previous, current, reason);
      targets.outliers.notifyChanged();
    }
  }

  @Override
  public void onIdentity(LinkPeer peer, PeerIdentity identity) {
    Receivers targets = receivers;
    if (targets != null) {
      targets.authorization.onIdentity(peer, identity);
    }
  }
}
