package io.actormesh.router;

import org.jetbrains.annotations.ApiStatus;

/**
 * The health of another node, derived from this node's connection to it. The connection reveals a
 * failure sooner than the cluster's failure detector does. All endpoints on the same node share one
 * {@code NodeHealth}. Supports one writer and any number of readers.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class NodeHealth {

  /**
   * The state of this node's connection to the peer.
   *
   * @hidden
   */
  public enum Contact {
    /** No connection has been established yet, so the peer is assumed to be healthy. */
    UNTRIED,
    /** The peer is connected and responsive. */
    REACHED,
    /** The peer has recently sent no data, or is slow to complete the handshake. */
    SILENT,
    /** The connection broke or could not be established. */
    LOST,
    /** The peer has announced that it does not accept new calls. */
    LEAVING;

    /** Returns whether new calls may be sent to a node in this state. */
    public boolean usable() {
      return this == UNTRIED || this == REACHED;
    }
  }

  private volatile Contact contact = Contact.UNTRIED;

  /** Returns the state of this node's connection to the peer. */
  public Contact contact() {
    return contact;
  }

  /** Returns whether new calls may be sent to the node. */
  public boolean usable() {
    return contact.usable();
  }

  /**
   * Returns the reason why no new calls are sent to the node, or an empty string if the node is
   * usable.
   */
  public String trouble() {
    return switch (contact) {
      case UNTRIED, REACHED -> "";
      case SILENT -> "silent";
      case LOST -> "link down";
      case LEAVING -> "draining";
    };
  }

  /**
   * Updates the connection state. If the new state does not allow new calls, the node's endpoints
   * are excluded from routing immediately.
   */
  public void mark(Contact newState) {
    contact = newState;
  }
}
