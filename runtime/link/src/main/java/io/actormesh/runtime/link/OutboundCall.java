package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.actormesh.throttle.share.Claimant;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * An outbound attempt, as seen by a link. The link invokes exactly one of {@link #onReply}, {@link
 * #onReplyStream}, {@link #onLocalReply}, {@link #onAccepted}, {@link #onRefused} and {@link
 * #onFailed}, exactly once. These callbacks run on the link's thread and must not block. A remote
 * link never invokes them from within {@link Link#send}.
 */
public abstract class OutboundCall extends OutboundSlot implements Claimant {

  /** The instance number that lets the serving node choose any instance of the service. */
  public static final int ANY_INSTANCE = -1;

  boolean keptInOrder;

  /** Returns the key of the target operation. */
  public abstract OperationKey key();

  /**
   * Returns the number of the target instance as listed in the registry, or {@link #ANY_INSTANCE}.
   */
  public abstract int instance();

  /**
   * Returns the encoded message. Once {@link Link#send} is called, the link owns the buffer and
   * always releases it. Returns null for a local endpoint, whose link uses {@link #localMessage()}
   * instead.
   */
  public abstract @Nullable ByteBuf takePayload();

  /** Returns the unencoded message for a local link. The service host replaces its reply ref. */
  public abstract Object localMessage();

  /** Returns the deadline of the attempt, measured by this node's ticker. */
  public abstract long deadlineNanos();

  /**
   * Returns the time at which the link stops waiting for a call that it has sent. Only the serving
   * node sees how the service reads a request stream, so it enforces any earlier deadline.
   */
  public final long maxDeadlineNanos() {
    return deadlineNanos() + values().upload().maxExtensionNanos();
  }

  /** Returns the attempt number, starting at 1. */
  public abstract int attempt();

  public abstract Priority priority();

  @Override
  public final Object serviceHolder() {
    return key().service();
  }

  @Override
  public final Object operationHolder() {
    return key().operation();
  }

  @Override
  public Object keyOrCaller() {
    return caller().hashCode();
  }

  /** Returns the name of the calling service or node. */
  public abstract String caller();

  public abstract @Nullable TraceContext trace();

  /** Returns the identity on whose behalf the call is made, or null if there is none. */
  public abstract @Nullable String identity();

  /** Returns the optional values of the call. */
  public CallValues values() {
    return CallValues.NONE;
  }

  /** Returns the estimated heap size of the local message, or 0 if it is unknown. */
  public int messageBytes() {
    return 0;
  }

  /**
   * Returns whether the call can be retried on another endpoint.
   *
   * @param mayHaveRun whether the peer may have started this attempt
   */
  protected boolean canFailOver(boolean mayHaveRun) {
    return false;
  }

  /**
   * Returns the time that the call was queued on the serving node in microseconds, or 0 if no reply
   * or rejection has been received.
   */
  public final int queuedMicros() {
    return queuedMicros;
  }

  /**
   * Returns the time that the call ran on the serving node in microseconds, or 0 if no reply or
   * rejection has been received.
   */
  public final int servedMicros() {
    return servedMicros;
  }

  /**
   * Returns the limit that prevented the link from sending the call, or null. Set before {@link
   * #onFailed} is invoked.
   */
  protected final @Nullable LimitReached limit() {
    return limit;
  }

  /**
   * Returns the streamed argument, or null if the call has none. A remote link subscribes at most
   * once, on its event loop, when the serving node first requests elements. Until then, another
   * attempt can reuse the same stream. A local link does not use this method.
   *
   * <p>Each element is one encoded buffer, which the link owns once it is passed to {@code onNext},
   * even if the stream fails. The subscription is canceled when the reader cancels or when the call
   * completes without a reply. It may outlive a reply.
   */
  public Flow.@Nullable Publisher<ByteBuf> argument() {
    return null;
  }

  /** Returns whether the operation has a streamed argument or a streamed reply. */
  public boolean hasStreams() {
    return argument() != null;
  }

  /**
   * Called when the service replies.
   *
   * @param payload the encoded reply or, if {@code error} is true, the UTF-8 text of an application
   *     error ({@code StatusReply.error}); valid only until this method returns
   */
  protected abstract void onReply(ByteBuf payload, boolean error, LoadReport load);

  /**
   * Called when the service replies with a stream. The call is then complete, and the stream
   * continues independently. Its single subscriber owns the elements and is signaled on the link's
   * event loop, but may request and cancel from any thread. A stream that is not subscribed to
   * within {@code link.stream.subscribe-timeout} is canceled with {@link StreamFault#UNREAD}.
   * Errors are signaled as a {@link StreamFailure}.
   */
  protected void onReplyStream(Flow.Publisher<ByteBuf> elements, LoadReport load) {
    RejectedStream.cancel(elements);
    onRefused(
        Refusal.of(RefusalReason.INTERNAL, "Expected a single reply, but received a stream"), load);
  }

  /** Called when a local service replies. If {@code error} is true, the reply is the error text. */
  protected abstract void onLocalReply(Object reply, boolean error, LoadReport load);

  /** Called when the serving node acknowledges a one-way call. */
  protected abstract void onAccepted(LoadReport load);

  /**
   * Called when the actor has received an {@linkplain CallValues#ordered ordered} request, or when
   * the request has been written to another cluster, which cannot report this. The link may omit
   * this callback if the call completes first.
   */
  protected void onDelivered() {}

  /** Called when the serving node rejects the call or reports that it failed. */
  protected abstract void onRefused(Refusal refusal, LoadReport load);

  /**
   * Called when the link fails to complete the call.
   *
   * @param mayHaveRun true if the call was sent, so the peer may have started it; false if the call
   *     was definitely not started
   */
  protected abstract void onFailed(LinkFailure failure, boolean mayHaveRun, String detail);

  /** Called instead of {@link #onRefused} when another cluster reports that the call failed. */
  protected void onRemoteFailure(RemoteFailure failure) {
    onRefused(Refusal.of(RefusalReason.INTERNAL, failure.message()), LoadReport.NONE);
  }

  /** Returns whether the reply is that of an earlier call with the same idempotency key. */
  public final boolean isReplayed() {
    return replayed;
  }

  /** Returns whether the target is known to have stored no event for the reply. */
  public final boolean isUnchanged() {
    return unchanged;
  }

  /**
   * Returns whether this call was written to a link, whose peer accepts a window of ordered
   * messages.
   */
  public final boolean isKeptInOrder() {
    return keptInOrder;
  }
}
