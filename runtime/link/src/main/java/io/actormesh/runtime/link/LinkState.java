package io.actormesh.runtime.link;

/**
 * The state of a link. New calls are sent only over links that are {@linkplain #usable() usable}.
 */
public enum LinkState {
  /**
   * The connection has not been established yet. The link is usable, and calls wait for the
   * handshake.
   */
  CONNECTING,
  /** The link is connected and the peer is responding. */
  UP,
  /**
   * The link is not usable, because nothing has been received from the peer within {@link
   * LinkTimes#silentAfter()}, or because connecting has taken more than 1 s so far.
   */
  SILENT,
  /** The link is not usable, because the peer has announced that it accepts no new calls. */
  DRAINING,
  /**
   * The connection has failed. The link is not usable until it reconnects after a backoff delay.
   */
  DOWN,
  /** The link is permanently closed. */
  CLOSED;

  /** Returns whether new calls may be sent over the link. */
  public boolean usable() {
    return this == CONNECTING || this == UP;
  }
}
