package io.actormesh.runtime.link;

import io.actormesh.runtime.tls.PeerIdentity;

/**
 * The node that sent a call. All calls on a connection share one instance.
 *
 * @param name the display name of the node
 * @param address the cluster address of the node, as {@code host:port}
 * @param incarnation the UID of the node's cluster member, which changes on every restart
 * @param identity the identity established by the node's certificate
 */
public record CallingNode(String name, String address, long incarnation, PeerIdentity identity) {

  /** Creates an instance for a node whose identity has not been verified by a certificate. */
  public CallingNode(String name, String address, long incarnation) {
    this(name, address, incarnation, PeerIdentity.UNPROVEN);
  }

  /**
   * Hashes only the address and the incarnation, which identify a node, because the hash is
   * computed for every call.
   */
  @Override
  public int hashCode() {
    return 31 * address.hashCode() + Long.hashCode(incarnation);
  }
}
