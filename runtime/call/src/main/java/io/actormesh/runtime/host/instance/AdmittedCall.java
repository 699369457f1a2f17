package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.CallChain;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.UploadClock;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.MessageOrder;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.throttle.queue.QueuedWork;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import org.jspecify.annotations.Nullable;

/**
 * The properties by which an instance's queue and limits order, reject and expire a call: its
 * caller, priority, size and deadline, and whether it has been accepted. {@link HostedCall} adds
 * the state transitions. It extends this class so that each call needs only one object.
 */
abstract class AdmittedCall<C> extends QueuedWork implements Claimant {

  /** The approximate heap size of a call with a small message. */
  static final int MIN_MEMORY_BYTES = 1024;

  final InboundCall inbound;
  final OperationBinding<C> binding;
  final Instance<C> instance;

  /** Whether the call is the runtime's own, so that only the node's memory can refuse it. */
  private final boolean bookkeeping;

  // These are the call's shares of the limits. Each is null unless it has been acquired.
  @Nullable Share queueShare;
  @Nullable Share queueBytesShare;
  @Nullable Share memoryShare;
  @Nullable Share permit;

  /** The key of the entity, which is known once the message has been decoded. */
  @Nullable String key;

  /** Whether the call waits for a hot key, and has left the adaptive limit of its operation. */
  boolean behindHotKey;

  /** Whether the call has arrived behind more calls than a slow entity may have. */
  boolean inBurst;

  /** Whether a function of the same service waits for this call, which then bypasses the queue. */
  boolean reentrant;

  /** Whether the sweep has offered this queued call to the {@link ReservedThreads}. */
  boolean offered;

  /** Whether the {@link ReservedThreads} run this call. It is set before the call starts. */
  boolean onReservedThread;

  /** The progress of the request stream, or null if the operation has none. */
  final @Nullable UploadClock upload;

  /** Whether the call reads its request stream, and has left the adaptive limit and the load. */
  boolean uploading;

  private final int payloadBytes;
  private final int contextSize;
  private final long arrivedNanos;
  private @Nullable InboundLimitedCall limitedCall;

  /** Whether the caller of this one-way call has its only response, or is about to receive it. */
  private volatile boolean promised;

  /**
   * Whether this one-way call waits for its actor even after the deadline, because its sender may
   * have ignored the acknowledgement and would not send it again.
   */
  private volatile boolean retained;

  AdmittedCall(InboundCall inbound, OperationBinding<C> binding, Instance<C> instance) {
    this.inbound = inbound;
    this.binding = binding;
    this.instance = instance;
    this.bookkeeping = binding.access().isBookkeeping(inbound);
    // The wait behind the sender's own messages does not indicate overload.
    this.arrivedNanos =
        inbound.values().followsAnother() ? instance.nowNanos() : inbound.arrivedNanos();
    this.upload =
        binding.hasRequestStream()
            ? new UploadClock(instance::nowNanos, inbound.values().upload())
            : null;
    this.payloadBytes = inbound.payloadBytes();
    this.contextSize =
        inbound.values().baggage().size()
            + inbound.values().inherited().authorities().text().length();
    if (binding.oneWay() && !instance.acceptsOnDelivery() && !ordered()) {
      this.promised = !confirmsCompletion();
      this.retained = !isRedelivered();
    }
  }

  /**
   * Returns the adapter through which the service's call limits inspect this call, or null if no
   * such limits are configured.
   */
  @Nullable InboundLimitedCall limitedCall() {
    return limitedCall;
  }

  void limitedCall(InboundLimitedCall view) {
    limitedCall = view;
  }

  /** Returns the calls on whose behalf this call is made. */
  CallChain chain() {
    return inbound.values().inherited().chain();
  }

  InboundCall inbound() {
    return inbound;
  }

  @Override
  public Object serviceHolder() {
    return instance.service();
  }

  @Override
  public Object operationHolder() {
    return operation();
  }

  @Override
  public @Nullable Object keyOrCaller() {
    return instance.acceptsOnDelivery() ? key : Integer.valueOf(flow());
  }

  /** Returns the size that this call is charged in the memory budget. */
  long memoryBytes() {
    return Math.max(MIN_MEMORY_BYTES, (long) inbound.messageBytes() + contextSize);
  }

  void releaseQueueCapacity() {
    if (queueShare != null) {
      queueShare.release(1);
    }
    if (queueBytesShare != null) {
      queueBytesShare.release(payloadBytes);
    }
  }

  void releaseMemory() {
    if (memoryShare != null) {
      memoryShare.release(memoryBytes());
      memoryShare = null;
    }
  }

  void releasePermit() {
    if (permit != null) {
      permit.release(1);
      permit = null;
    }
  }

  @Override
  public String operation() {
    return binding.name();
  }

  /**
   * Returns the entity key that the caller passed outside the message, or null if there is none.
   */
  public @Nullable String entityKey() {
    return inbound.values().entityKey();
  }

  /** Returns the idempotency key, or null if the call has none. */
  public @Nullable String idempotencyKey() {
    return inbound.values().idempotencyKey();
  }

  /** Returns the place of the call in the delivery of an event, or null if it has none. */
  public @Nullable DeliveryTag delivery() {
    return inbound.values().delivery();
  }

  /** Returns the maximum size of the encoded reply. */
  public int maxReplyBytes() {
    return binding.hasBoundedReply() ? Integer.MAX_VALUE : maxPayload();
  }

  /** Returns the maximum size of the encoded request or reply. The link has its own limit. */
  final int maxPayload() {
    return bookkeeping ? Integer.MAX_VALUE : instance.maxPayload();
  }

  public final boolean isBookkeeping() {
    return bookkeeping;
  }

  @Override
  protected final boolean mayBeShed() {
    return !promised && !bookkeeping;
  }

  public boolean oneWay() {
    return binding.oneWay();
  }

  /** Returns whether a one-way call is acknowledged only after its handler and its write. */
  private boolean confirmsCompletion() {
    return delivery() != null || idempotencyKey() != null || instance.context().mayBeDurable();
  }

  /** Returns whether a failure of this call fails the delivery of an event. */
  private boolean isRedelivered() {
    DeliveryTag tag = delivery();
    return tag != null && handlesEvent() && !tag.nested();
  }

  final boolean isRetained() {
    return retained;
  }

  int payloadBytes() {
    return payloadBytes;
  }

  @Override
  protected int priorityClass() {
    return inbound.priority().code();
  }

  /**
   * Returns the hash that identifies the caller for fair queueing. It is derived from the first
   * available of the end user's authenticated identity, the client address and the calling service.
   * All ingress nodes count as the same calling service, because it is irrelevant which node
   * received a request.
   */
  @Override
  public int flow() {
    String identity = inbound.identity();
    if (identity != null) {
      return identity.hashCode();
    }
    int client = inbound.values().client();
    return client == 0 ? MeshCaller.fairQueueKey(inbound.caller()).hashCode() : client;
  }

  @Override
  public int weight() {
    return instance.weights().of(inbound.identity(), inbound.caller());
  }

  @Override
  protected boolean isRetry() {
    return inbound.attempt() > 1;
  }

  /**
   * Returns whether this is a one-way call whose caller receives no further notification, because
   * the call has been accepted or has outlived its deadline.
   */
  @Override
  public boolean promised() {
    return promised;
  }

  @Override
  protected long arrivedNanos() {
    return arrivedNanos;
  }

  /** Returns the current deadline, which a request stream may have postponed. */
  long deadlineNanos() {
    return upload == null ? inbound.deadlineNanos() : upload.deadlineNanos(inbound.deadlineNanos());
  }

  /** Returns the time from the arrival to the original deadline. */
  long timeoutNanos() {
    return inbound.deadlineNanos() - arrivedNanos;
  }

  /** Returns the time since a given time, or since the last progress of the request stream. */
  long serviceNanos(long sinceNanos, long nowNanos) {
    return upload == null ? nowNanos - sinceNanos : upload.serviceNanos(sinceNanos, nowNanos);
  }

  @Override
  public long timeLeftNanos(long nowNanos) {
    return promised ? Long.MAX_VALUE : deadlineNanos() - nowNanos;
  }

  /**
   * Returns whether the caller's deadline has passed. An accepted or retained one-way call does not
   * expire.
   */
  boolean isExpired(long nowNanos) {
    return !retained && !promised && nowNanos - deadlineNanos() >= 0;
  }

  /** Returns whether the reply would miss the deadline even if this call started immediately. */
  boolean isTooLate(long nowNanos) {
    return !retained
        && mayBeShed()
        && binding.lateCallDetector().isLate(deadlineNanos() - nowNanos, timeoutNanos());
  }

  /** Returns whether this node still holds the lease to run the service. */
  public boolean holdsLease() {
    return instance.holdsLease();
  }

  /**
   * Returns whether the caller's next message is held back until the actor has received this one.
   * Such a one-way call is accepted by {@link #onDelivered}, so a burst waits on the calling node.
   */
  public final boolean ordered() {
    return inbound.values().ordered();
  }

  /** Records that the actor is about to process the call, and notifies an ordering caller. */
  public void onDelivered() {
    if (retained) {
      retained = false;
    }
    MessageOrder order = inbound.values().order();
    if (order == null) {
      return;
    }
    if (oneWay() && !confirmsCompletion()) {
      accept();
    } else {
      inbound.reportDelivery();
    }
    instance.order().onDelivered(order, instance.nowNanos());
  }

  /** Records that a one-way call is on its way to its entity, and accepts it if it may. */
  public void onRoutedToEntity() {
    retained = !isRedelivered();
    acceptIfRetained();
  }

  /** Accepts a one-way call that waits for its actor, unless it confirms its completion. */
  public void acceptIfRetained() {
    if (retained && !promised && !confirmsCompletion()) {
      accept();
    }
  }

  /** Acknowledges to the caller that this node has taken responsibility for a one-way call. */
  void accept() {
    promised = true;
    var unused = inbound.accept(loadReport());
  }

  /** Reports a timeout to the caller of a retained call whose deadline has passed. */
  void releaseCallerIfLate(Refusal timeout, long nowNanos) {
    if (retained && !promised && nowNanos - deadlineNanos() >= 0) {
      promised = true;
      var unused = inbound.refuse(timeout, loadReport());
    }
  }

  /**
   * Returns the load report for the caller: the instance's load, combined with the operation's
   * downstream overload level if there is one.
   */
  LoadReport loadReport() {
    LoadReport load = instance.loadReport(this);
    OverloadPropagation.Operation downstreamOverload = binding.downstreamOverload();
    return downstreamOverload.hasNothingToReport()
        ? load
        : load.withLevel(downstreamOverload.level(instance.nowNanos()));
  }

  /** Returns whether the call is made for the handler of an event. */
  final boolean handlesEvent() {
    DeliveryTag tag = delivery();
    return tag != null && !tag.attempt().isRequest();
  }
}
