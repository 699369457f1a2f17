package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameSink;
import io.netty.channel.Channel;

/** One side of a link connection. All methods are called on the channel's event loop. */
interface Connection extends FrameSink {

  /** Called when the channel is connected. */
  void onActive(Channel channel);

  /**
   * Returns whether the handshake is still in progress. Until the peer is verified as a cluster
   * member, it may send only a small frame.
   */
  default boolean isHandshaking() {
    return false;
  }

  /** Called after all frames of the current read batch have been dispatched. */
  void onReadComplete();

  /** Called when the channel becomes writable again. Never called from within a write. */
  void onWritable();

  /**
   * Called when the peer violates the protocol. Sends the reason to the peer and closes the
   * connection.
   */
  void onViolation(CloseReason reason, String detail);

  /** Called when the channel has been closed. */
  void onClosed(String reason);
}
