package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * An incoming call on the serving node. The handler must complete it exactly once with {@link
 * #reply}, {@link #replyStream}, {@link #replyLocal}, {@link #accept} or {@link #refuse}. Further
 * completions are ignored and return false. Any thread may complete the call.
 */
public abstract class InboundCall {

  private int queuedMicros;
  private int servedMicros;
  private boolean replayed;
  private boolean unchanged;

  /**
   * Records the queue time and service time of the call, which are reported to the caller on
   * completion. Must be called before the call is completed, on the thread that completes it.
   *
   * @param queuedNanos the time from arrival to start, or to completion if the call was not started
   * @param servedNanos the time from start to completion, or 0 if the call was not started
   */
  public final void recordTimes(long queuedNanos, long servedNanos) {
    queuedMicros = toMicros(queuedNanos);
    servedMicros = toMicros(servedNanos);
  }

  /**
   * Returns the queue time last passed to {@link #recordTimes} in microseconds, or 0 if none was
   * recorded.
   */
  public final int queuedMicros() {
    return queuedMicros;
  }

  /**
   * Returns the service time last passed to {@link #recordTimes} in microseconds, or 0 if none was
   * recorded.
   */
  public final int servedMicros() {
    return servedMicros;
  }

  private static int toMicros(long nanos) {
    return (int) Math.max(0, Math.min(Integer.MAX_VALUE, nanos / 1000));
  }

  /**
   * Returns the operation key as defined by the caller. All calls of an operation on one connection
   * share the same key object.
   */
  public abstract OperationKey key();

  /** Returns the instance that the caller selected, or {@link OutboundCall#ANY_INSTANCE}. */
  public abstract int instance();

  /**
   * Returns whether the call originates in this process, in which case its message is not encoded.
   */
  public abstract boolean local();

  /** Returns the message of a local call. */
  public abstract Object localMessage();

  /**
   * Returns the encoded message of a remote call. The handler takes ownership of the buffer and
   * must release it.
   */
  public abstract ByteBuf takePayload();

  /** Returns a copy of the encoded message, while the call is being dispatched. */
  public byte[] copyPayload() {
    throw new IllegalStateException("The call has no encoded payload");
  }

  /** Returns the payload size in bytes without accessing the payload, or 0 for a local call. */
  public abstract int payloadBytes();

  /**
   * Returns the streamed argument of a remote call. Every invocation returns the same publisher,
   * which supports a single subscriber. The subscriber owns the elements and is signaled on the
   * link's event loop, but may request and cancel from any thread. The caller's producer does not
   * start until the first request.
   *
   * <p>The stream can still be read after a reply if it is subscribed to within {@code
   * link.stream.subscribe-timeout}. It is canceled if the call completes in any other way, is
   * recalled or exceeds its deadline. Errors are signaled as a {@link StreamFailure}. If the caller
   * sent no stream, the publisher fails immediately.
   */
  public Flow.Publisher<ByteBuf> argument() {
    return RejectedStream.failed(
        new StreamFailure(StreamFault.INTERNAL, "The call has no streamed argument"));
  }

  /** Returns the deadline of the call, measured by this node's ticker. */
  public abstract long deadlineNanos();

  /** Returns the arrival time of the call, measured by this node's ticker. */
  public abstract long arrivedNanos();

  public abstract int attempt();

  public abstract Priority priority();

  public abstract String caller();

  /** Returns the calling node, or null for a local call. */
  public @Nullable CallingNode node() {
    return null;
  }

  public abstract @Nullable TraceContext trace();

  /** Returns the identity on whose behalf the call is made, or null if there is none. */
  public abstract @Nullable String identity();

  /** Returns the optional values of the call. */
  public CallValues values() {
    return CallValues.NONE;
  }

  /** Returns the size of the encoded or local message in bytes, or 0 if it is unknown. */
  public int messageBytes() {
    return payloadBytes();
  }

  /**
   * Returns the preferred allocator for encoded replies. Buffers from other allocators are also
   * accepted.
   */
  public abstract io.netty.buffer.ByteBufAllocator allocator();

  /**
   * Completes the call with an encoded reply, or with the UTF-8 text of an application error. The
   * link takes ownership of the payload regardless of the return value.
   *
   * @return false if the call was already completed
   */
  public abstract boolean reply(ByteBuf payload, boolean error, LoadReport load);

  /**
   * Completes a remote call with a streamed reply. Regardless of the return value, the link
   * subscribes to the publisher exactly once. It subscribes on its event loop when the reader first
   * requests elements. If the stream will not be read, it subscribes and cancels immediately. Each
   * element is one encoded buffer, which the link owns once it is passed to {@code onNext}. The
   * publisher can choose the fault reported to the reader by failing with a {@link StreamFailure}.
   *
   * @return false if the call was already completed
   */
  public boolean replyStream(Flow.Publisher<ByteBuf> elements, LoadReport load) {
    throw new IllegalStateException("A local call must pass its reply stream to replyLocal()");
  }

  /** Completes a local call with the reply object, or with the text of an application error. */
  public abstract boolean replyLocal(Object reply, boolean error, LoadReport load);

  /** Acknowledges a one-way call. This node must then run the call itself, even while it drains. */
  public abstract boolean accept(LoadReport load);

  /**
   * Reports that the actor has received an {@linkplain CallValues#ordered ordered} request. The
   * call stays open.
   */
  public void reportDelivery() {}

  /** Completes the call with a rejection or failure instead of a reply. */
  public abstract boolean refuse(Refusal refusal, LoadReport load);

  /**
   * Sends the failure that a remote caller reports if its own timer ends this running call. It
   * replaces any earlier announcement, and does not complete the call.
   *
   * @param nested whether a downstream call is the cause
   */
  public void announceTimeout(String detail, boolean nested) {}

  /**
   * Registers a listener that runs at most once, when the caller recalls (cancels) the call or the
   * connection closes. The call then does not need to be run. The listener runs on the link's
   * thread, or immediately if the call has already been recalled.
   */
  public abstract void onRecall(Runnable listener);

  /** Returns whether the reply is that of an earlier call with the same idempotency key. */
  public final boolean isReplayed() {
    return replayed;
  }

  /** Marks the reply as replayed. Must be called on the thread that then completes the call. */
  public final void markReplayed() {
    replayed = true;
  }

  /** Returns whether the service has decided on the reply without an event. */
  public final boolean isUnchanged() {
    return unchanged;
  }

  public final void setUnchanged(boolean value) {
    unchanged = value;
  }
}
