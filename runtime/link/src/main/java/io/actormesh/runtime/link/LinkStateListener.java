package io.actormesh.runtime.link;

import io.actormesh.runtime.tls.PeerIdentity;

/** A listener that is notified when the state of a link changes. */
@FunctionalInterface
public interface LinkStateListener {
  void onState(LinkPeer peer, LinkState oldState, LinkState newState, String reason);

  /**
   * Called before a new connection is used, with the identity established by the peer's
   * certificate.
   */
  default void onIdentity(LinkPeer peer, PeerIdentity identity) {}
}
