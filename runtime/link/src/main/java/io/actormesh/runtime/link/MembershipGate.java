package io.actormesh.runtime.link;

/**
 * Determines whether a connecting node is a cluster member. Called on an event loop for each
 * handshake, so it must not block.
 */
@FunctionalInterface
public interface MembershipGate {

  /** The membership status of a caller in this node's view of the cluster. */
  enum CallerStatus {
    /** The caller is a member, so the connection is accepted. */
    KNOWN,
    /**
     * The caller is not a known member. It should retry shortly, because gossip may not have
     * reached this node yet.
     */
    NOT_YET,
    /**
     * A member has the caller's address but a different incarnation, so the connection is rejected.
     */
    WRONG_INCARNATION
  }

  /**
   * Returns the membership status of the node with the given cluster address ({@code host:port})
   * and incarnation.
   */
  CallerStatus memberStatus(String nodeAddress, long incarnation);

  /** Returns a gate that accepts every node, for use in tests. */
  static MembershipGate allowAll() {
    return (address, incarnation) -> CallerStatus.KNOWN;
  }
}
