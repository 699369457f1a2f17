package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.frame.Reassembly;
import io.actormesh.throttle.share.Share;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The state that a link maintains for an outbound call. It is embedded in the call so that the link
 * allocates nothing per call. Except for the volatile fields, it is accessed only on the event loop
 * of the call's lane.
 */
abstract class OutboundSlot {

  /** The correlation ID of the call on its connection, or 0 if none has been assigned. */
  public long linkId;

  /** Whether the entire call has been written to the connection, so that the peer may run it. */
  boolean written;

  /** Whether the call has been completed. */
  boolean completed;

  /** Whether the caller has canceled the call. Set before the lane processes the recall. */
  volatile boolean recalled;

  /** The payload to send, or null after it has been written. */
  @Nullable ByteBuf payload;

  int payloadBytes;

  // These are the shares of the connection's credits, which are null unless the call is in flight.
  @Nullable Share callShare;
  @Nullable Share byteShare;

  /** The chunks of the reply received so far, or null. */
  @Nullable Reassembly reply;

  /** The load report received with the first chunk of the reply. */
  @Nullable LoadReport replyLoad;

  boolean replyIsError;
  boolean replayed;

  /** Whether the target has stored no event for the reply. */
  boolean unchanged;

  /** The queue time reported by the serving node in microseconds, or 0 until it is reported. */
  int queuedMicros;

  int servedMicros;

  /** The limit that caused the link to fail the call, or null. */
  @Nullable LimitReached limit;

  /** The component to notify when the deadline expires. */
  @Nullable OutboundCallOwner owner;

  /** The connection on which the call was sent, or null while the call is waiting. */
  @Nullable CallerConnection connection;

  /** The inbound side of a local call, or null for a remote call. */
  volatile @Nullable LocalCall local;

  @Nullable OutboundSlot wheelNext;
  @Nullable OutboundSlot wheelPrevious;
  int wheelSlot = DeadlineWheel.NOT_IN_WHEEL;
  long dueNanos;

  /** The failure that the server has announced for the deadline, or null. */
  @Nullable Refusal timeoutCause;

  /** Records the times reported by the serving node. Called before the call is completed. */
  final void recordServerTimes(int queued, int served) {
    queuedMicros = queued;
    servedMicros = served;
  }
}
