package io.actormesh.runtime.link;

import io.actormesh.throttle.share.LimitHolder;
import org.jspecify.annotations.Nullable;

/**
 * Observes link activity for metrics. Methods are called on the event loops, once per batch where
 * possible, and must not block or throw.
 */
public interface LinkObserver {

  /**
   * The kinds of data that a link discards. Any affected caller learns the outcome of its call
   * independently of the discarded data.
   */
  enum Drop {
    /** A reply or rejection for a call that had already timed out, been recalled or failed. */
    LATE_REPLY,
    /** A payload chunk of a call that had already completed. */
    LATE_CHUNK,
    /** The result of a call whose caller has disconnected. */
    CALLER_GONE,
    /**
     * A call that arrived after GOAWAY. The caller can infer from the GOAWAY frame that it was not
     * served.
     */
    AFTER_GOAWAY,
    /** An optional frame of an unknown type. */
    UNKNOWN_FRAME,
    /** A frame of a stream that had already been closed. */
    LATE_STREAM,
    /** An attempt to complete a call that had already completed. */
    SECOND_END
  }

  /** An observer that ignores all events. */
  LinkObserver NONE = new LinkObserver() {};

  /** Called after each read batch with the number of bytes and complete frames read. */
  default void onRead(long bytes, int frames) {}

  /** Called on each flush with the number of bytes and frames written to the channel. */
  default void onWritten(long bytes, int frames) {}

  /** Called when an outbound connection has completed its handshake. */
  default void onConnected(LinkPeer peer) {}

  /** Called when an outbound connection could not be established, was lost or was closed. */
  default void onDisconnected(LinkPeer peer, String reason) {}

  /** Called when an inbound connection has completed its handshake. */
  default void onCallerConnected(String nodeAddress) {}

  /** Called when an inbound connection was rejected, lost or closed. */
  default void onCallerDisconnected(String nodeAddress, String reason) {}

  /** Called when an outgoing or incoming stream is opened. */
  default void onStreamOpened(boolean sent) {}

  /** Called once per frame when stream elements are written or read. */
  default void onStreamElements(boolean sent, int elements, long bytes) {}

  /** Called when a stream terminates. The fault is null if the stream completed normally. */
  default void onStreamEnded(boolean sent, @Nullable StreamFault fault) {}

  /** Called when the link discards a frame or the result of a call. */
  default void onDropped(Drop drop) {}

  /** Called with the largest holder of a limit that has rejected a call. */
  default void onLimitHeld(LimitHolder holder) {}
}
