package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.MemoryBudget.Ceiling;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.SharedLimit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a call may enter the queue of an instance. The decision uses only the call's
 * header, so that rejecting stays cheap under heavy overload. This class is thread-safe.
 */
final class InstanceAdmission<C> {

  /**
   * The number of stale entries (calls that ended while queued) that the queue may contain in
   * addition to its configured capacity.
   */
  private static final int EXTRA_STALE_ENTRIES = 64;

  /**
   * The number of calls up to which an instance's small messages are exempt from the memory budget.
   * All instances share the budget's counter, so updating it for every call would be slow.
   */
  private static final int MAX_EXEMPT_CALLS = 512;

  /** The length at which a queue with the default limit is treated as a sign of overload. */
  private static final int LONG_QUEUE = 1024;

  /** The length at which a backlog has ended. */
  private static final int SHORT_QUEUE = 8;

  private static final int SMALL_MESSAGE_BYTES = 32 * 1024;

  private final ServiceContext service;
  private final InstanceLoad load;
  private final InstanceObserver observer;
  private final AdmissionQueue<HostedCall<C>> queue;

  /**
   * The number of stale entries: calls that ended without running but are still linked in the
   * queue, and will be skipped when they are dequeued.
   */
  private final AtomicInteger staleEntries = new AtomicInteger();

  /**
   * Whether the current backlog has been an overload while the instance gained actors. It is then
   * too long for a new limit to notice its growth.
   */
  private volatile boolean limitLifted;

  InstanceAdmission(
      ServiceContext service,
      InstanceLoad load,
      InstanceObserver observer,
      AdmissionQueue<HostedCall<C>> queue) {
    this.service = service;
    this.load = load;
    this.observer = observer;
    this.queue = queue;
  }

  /** Reserves queue capacity for a call. Returns null on success, or the rejection otherwise. */
  @Nullable Refusal tryAdmit(HostedCall<C> call, long nowNanos) {
    ServicePolicy policy = service.policy();
    InboundCall inbound = call.inbound();
    if (call.payloadBytes() > call.maxPayload()) {
      return RefusalMessages.tooLarge(call.payloadBytes(), call.maxPayload());
    }
    if (nowNanos - inbound.deadlineNanos() >= 0) {
      return Refusal.of(
          RefusalReason.EXPIRED, "the deadline had already passed when the call arrived");
    }
    if (call.reentrant) {
      return tryReserveMemory(call);
    }
    if (call.isBookkeeping()) {
      return admitBookkeeping(call, nowNanos);
    }
    ServicePolicy.Throttle throttle = policy.throttle();
    if (queue.tryAdmit(call, nowNanos) instanceof Refused refused) {
      if (load.sheds()) {
        LimitHolder holder =
            new LimitHolder(
                refused.limit(),
                refused.value(),
                service.name(),
                call.operation(),
                "",
                queue.inFlight(call));
        service.host().observer().onLimitHeld(holder);
        return RefusalMessages.overloaded(refused, holder.path(), load.retryAfterMillis());
      }
      if (throttle.shadow()) {
        observer.onShadowRejected(inbound.priority());
      }
      queue.admitAnyway(call, nowNanos);
    }
    Refusal rejection = tryReserveQueueCapacity(call, throttle, nowNanos);
    if (limitLifted && load.queued() <= SHORT_QUEUE) {
      limitLifted = false;
    }
    if (rejection != null
        || (limitLifted && load.sheds())
        || (load.queued() > LONG_QUEUE && load.queue().isDefault())) {
      queue.markSaturated(call);
    }
    if (rejection == null) {
      rejection = tryReserveMemory(call);
    }
    if (rejection != null) {
      call.releaseQueueCapacity();
      queue.release(call, Outcome.UNUSED, nowNanos);
    }
    return rejection;
  }

  /** Admits a call beyond all limits except the node's memory. It still counts as load. */
  private @Nullable Refusal admitBookkeeping(HostedCall<C> call, long nowNanos) {
    Refusal rejection = tryReserveMemory(call);
    if (rejection != null) {
      return rejection;
    }
    if (!queue.tryAdmit(call, nowNanos).admitted()) {
      queue.admitAnyway(call, nowNanos);
    }
    call.queueShare = load.queue().acquire(call, 1);
    return null;
  }

  private @Nullable Refusal tryReserveQueueCapacity(
      HostedCall<C> call, ServicePolicy.Throttle throttle, long nowNanos) {
    // Expired calls are unlinked only when the actor dequeues them, so they would accumulate
    // without bound behind a handler that never returns.
    if (staleEntries.get() > throttle.queue() + EXTRA_STALE_ENTRIES) {
      return queueFull(RefusalReason.QUEUE_FULL, throttle.queue(), "");
    }
    int limit =
        call.inbound().priority() == Priority.SHEDDABLE
            ? ConcurrencyLimiter.forAll(throttle.queue())
            : throttle.queue();
    call.queueShare = load.queue().tryAcquire(call, 1, limit, nowNanos);
    if (call.queueShare == null) {
      return queueFull(RefusalReason.QUEUE_FULL, limit, load.queue().reportRejection(nowNanos));
    }
    SharedLimit bytes = load.queueBytes();
    call.queueBytesShare =
        bytes.tryAcquire(call, call.payloadBytes(), throttle.queueBytes(), nowNanos);
    if (call.queueBytesShare == null) {
      call.queueBytesShare = bytes.tryAcquireOversized(call, call.payloadBytes(), 0);
    }
    return call.queueBytesShare == null
        ? queueFull(
            RefusalReason.BYTES_FULL, throttle.queueBytes(), bytes.reportRejection(nowNanos))
        : null;
  }

  void onLimitLifted() {
    limitLifted = true;
  }

  /** Charges a call to the node's memory budget. Returns null on success, or the rejection. */
  @Nullable Refusal tryReserveMemory(HostedCall<C> call) {
    long bytes = call.memoryBytes();
    if (bytes <= AdmittedCall.MIN_MEMORY_BYTES
        && load.queued() + load.running() <= MAX_EXEMPT_CALLS) {
      return null;
    }
    MemoryBudget budget = service.host().memory();
    call.memoryShare =
        budget.tryReserve(
            call, bytes, 0, bytes > SMALL_MESSAGE_BYTES ? Ceiling.LARGE : Ceiling.FULL);
    return call.memoryShare == null
        ? RefusalMessages.outOfMemory(budget, load.retryAfterMillis())
        : null;
  }

  private Refusal queueFull(RefusalReason reason, long limit, String holder) {
    return RefusalMessages.queueFull(reason, limit, holder, load.retryAfterMillis());
  }

  /**
   * Records that a queued call has ended without running and has left a stale entry in the queue.
   */
  void onStaleEntryAdded() {
    staleEntries.incrementAndGet();
  }

  /** Records that a stale entry has been removed from the queue. */
  void onStaleEntryRemoved() {
    staleEntries.decrementAndGet();
  }
}
