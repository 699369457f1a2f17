package io.actormesh.runtime.host.instance;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Divides the permits of an instance among its operations and keys. A call that exceeds its share
 * is rejected, because it could not wait without delaying the later calls of its caller. A
 * configured limit promises that calls wait, so it rejects only those of a holder that hangs.
 * Thread-safe.
 */
public final class RunningCalls<C> {
  /** The number of unfinished calls from which a key is hot. */
  private static final int HOT_KEY_CALLS = 4;

  /** The limit on calls behind hot keys. If many keys are hot, the operation is overloaded. */
  private static final int MAX_BEHIND_HOT_KEYS = 512;

  private final ServiceContext service;
  private final InstanceLoad load;
  private final SharedLimit permits;
  private final AdmissionQueue<HostedCall<C>> queue;
  private final InstanceAdmission<C> admission;
  private final AtomicInteger behindHotKeys = new AtomicInteger();

  RunningCalls(
      ServiceContext service,
      InstanceLoad load,
      AdmissionQueue<HostedCall<C>> queue,
      InstanceAdmission<C> admission) {
    this.service = service;
    this.load = load;
    this.permits = load.permits();
    this.queue = queue;
    this.admission = admission;
  }

  /** Gives a call one of the free permits. Returns null on success, or the rejection. */
  @Nullable Refusal tryAcquire(HostedCall<C> call, long nowNanos) {
    if (permits.isDefault()) {
      return acquire(call, call.mayBeShed(), nowNanos);
    }
    HangDetector detector = call.binding.hangDetector();
    detector.onStarted(nowNanos);
    return acquire(
        call, call.mayBeShed() && detector.isHung(call.timeoutNanos(), nowNanos), nowNanos);
  }

  private @Nullable Refusal acquire(HostedCall<C> call, boolean mayReject, long nowNanos) {
    call.permit = permits.tryAcquire(call, 1, nowNanos);
    if (call.permit == null && mayReject) {
      return RefusalMessages.permitsHeld(permits, load.retryAfterMillis(), nowNanos);
    }
    if (call.permit == null) {
      call.permit = permits.acquire(call, 1);
    }
    return null;
  }

  /**
   * Charges a call to its key. Returns null on success, or the rejection.
   *
   * @param pending the number of earlier calls that the entity has not finished
   * @param waitedNanos the age of the oldest of those calls
   */
  public @Nullable Refusal tryChargeKey(
      HostedCall<C> call, String key, int pending, long waitedNanos, long nowNanos) {
    synchronized (call) {
      Share permit = call.permit;
      if (permit == null || call.key != null) {
        return null;
      }
      call.key = key;
      // The burst of one key must not use up the room of the other hot keys.
      call.inBurst = pending >= KeyedSettings.STEADY_CALLS;
      if (pending >= HOT_KEY_CALLS
          && queue.limit(call) == 0
          && (call.inBurst || behindHotKeys.get() < MAX_BEHIND_HOT_KEYS)) {
        // The wait for this key must not lower the limit that the other keys share.
        behindHotKeys.addAndGet(call.inBurst ? 0 : 1);
        call.behindHotKey = true;
        queue.release(call, Outcome.UNUSED, nowNanos);
      }
      Refusal refusal = null;
      if (permit.hasHolder()) {
        call.releasePermit();
        boolean hung = call.binding.hangDetector().isOverlong(waitedNanos, call.timeoutNanos());
        refusal =
            acquire(
                call,
                !call.isBookkeeping() && (hung || (pending > 0 && permits.isDefault())),
                nowNanos);
      }
      if (refusal == null && call.memoryShare != null && call.memoryShare.hasHolder()) {
        call.releaseMemory();
        refusal = admission.tryReserveMemory(call);
      }
      return refusal;
    }
  }

  /** Returns the rejection for a call that has waited for a hot key for too long, or null. */
  public @Nullable Refusal checkTimeLeft(HostedCall<C> call) {
    if (!call.behindHotKey
        || service.policy().throttle().shadow()
        || !call.isTooLate(service.host().ticker().nowNanos())) {
      return null;
    }
    service
        .host()
        .observer()
        .onLimitHeld(
            new LimitHolder(
                "deadline",
                0,
                service.name(),
                "",
                requireNonNullElse(call.key, ""),
                HOT_KEY_CALLS));
    return RefusalMessages.insufficientTime(0, load.retryAfterMillis());
  }

  /** Returns the rejection for a call whose key has reached {@code keyed.calls-per-key}. */
  public Refusal keyBusy(String key, int maxCalls) {
    service
        .host()
        .observer()
        .onLimitHeld(
            new LimitHolder(
                RefusalMessages.CALLS_PER_KEY, maxCalls, service.name(), "", key, maxCalls));
    return RefusalMessages.keyBusy(service.name(), key, maxCalls);
  }

  /**
   * Removes a call from the adaptive limit and the reported load, because its duration now depends
   * on its caller. It keeps its permit, and its stream counts against the limit on streams.
   */
  void onUploadStarted(HostedCall<C> call, long nowNanos) {
    synchronized (call) {
      if (call.permit != null) {
        call.uploading = true;
        load.addUploads(1);
        if (!call.behindHotKey) {
          queue.release(call, Outcome.UNUSED, nowNanos);
        }
      }
    }
  }

  /** Releases the permits and the memory of a started call. */
  void release(HostedCall<C> call, Outcome outcome, long nowNanos) {
    if (!permits.isDefault() && outcome != Outcome.DROPPED && outcome != Outcome.UNUSED) {
      call.binding.hangDetector().onResult(call.serviceNanos(call.startedNanos(), nowNanos));
    }
    if (service.keyed() || call.upload != null) {
      synchronized (call) {
        releaseShares(call, outcome, nowNanos);
      }
    } else {
      releaseShares(call, outcome, nowNanos);
    }
  }

  private void releaseShares(HostedCall<C> call, Outcome outcome, long nowNanos) {
    if (call.reentrant) {
      load.addReentrant(-1);
    } else if (call.behindHotKey) {
      behindHotKeys.addAndGet(call.inBurst ? 0 : -1);
    } else if (!call.uploading) {
      queue.release(call, outcome, nowNanos);
    }
    if (call.uploading) {
      load.addUploads(-1);
    }
    call.releaseMemory();
    call.releasePermit();
  }
}
