package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Tracks the queued and running calls of an instance. This class is thread-safe. */
final class InstanceLoad {

  private static final Duration MIN_RETRY_AFTER = Duration.ofMillis(10);
  private static final Duration MAX_RETRY_AFTER = Duration.ofSeconds(5);

  private final ServiceContext service;
  private final SharedLimit queue;
  private final SharedLimit queueBytes;
  private final SharedLimit permits;
  private final UtilizationMeter utilization;
  private final AtomicInteger reentrant = new AtomicInteger();
  private final AtomicInteger uploads = new AtomicInteger();
  private volatile long lastQueueTimeNanos;
  private volatile long oldestArrivedNanos;
  private volatile long lastStartNanos;
  private volatile boolean backlogMayWait;
  private volatile boolean straggler;

  InstanceLoad(ServiceContext service) {
    this.service = service;
    queue = service.newLimit(RefusalMessages.QUEUE, Throttle::queue, AutoLimits.Setting.QUEUE);
    queueBytes =
        service.newLimit(
            RefusalMessages.QUEUE_BYTES, Throttle::queueBytes, AutoLimits.Setting.QUEUE_BYTES);
    permits =
        service.newLimit(
            "throttle.instance-in-flight",
            Throttle::instanceInFlight,
            AutoLimits.Setting.INSTANCE_IN_FLIGHT);
    this.utilization = new UtilizationMeter(nowNanos());
  }

  SharedLimit queue() {
    return queue;
  }

  SharedLimit queueBytes() {
    return queueBytes;
  }

  void setBacklogMayWait(boolean mayWait) {
    backlogMayWait = mayWait;
  }

  /** Returns whether the adaptive limits apply. They do not while actors are added or in a peak. */
  boolean sheds() {
    return !backlogMayWait && !service.policy().throttle().shadow();
  }

  int queued() {
    return (int) queue.used();
  }

  /** Returns the number of calls in progress, including all open reentrant calls. */
  int running() {
    return (int) permits.used() + reentrant.get();
  }

  /** Counts the open reentrant calls, which hold neither queue capacity nor a permit. */
  void addReentrant(int calls) {
    reentrant.addAndGet(calls);
  }

  /** Counts the running calls that read a request stream. */
  void addUploads(int calls) {
    uploads.addAndGet(calls);
  }

  /** Returns the number of calls in progress whose duration does not depend on their callers. */
  int runningWithoutUploads() {
    return Math.max(0, running() - uploads.get());
  }

  int freePermits() {
    return (int) (permits.limit() - permits.used());
  }

  /** Returns the concurrency limiter. Each started call holds one permit until it finishes. */
  SharedLimit permits() {
    return permits;
  }

  /** Records that a call was added to the queue. */
  void onQueued(long arrivedNanos) {
    if (queued() == 1) {
      oldestArrivedNanos = arrivedNanos;
    }
  }

  /** Records the queue time of a call that has just started. */
  void onStarted(long queueTimeNanos, long nowNanos) {
    lastQueueTimeNanos = queueTimeNanos;
    lastStartNanos = nowNanos;
  }

  /** Records whether the latest sweep has found an unusually slow call. */
  void setStraggler(boolean found) {
    straggler = found;
  }

  boolean hasStraggler() {
    return straggler;
  }

  long lastStartNanos() {
    return lastStartNanos;
  }

  /** Records that one of the actors has just finished handling a call. */
  void recordRunTime(long startedNanos, long nanos, int actors) {
    long endNanos = startedNanos + nanos;
    utilization.recordBusyInterval(endNanos - nanos / actors, endNanos);
  }

  /** Updates the arrival time of the oldest queued call with the result of a deadline sweep. */
  void updateOldestArrival(long arrivedNanos) {
    oldestArrivedNanos = arrivedNanos;
  }

  /**
   * Returns the retry delay to suggest to rejected callers: the most recent queue time, clamped to
   * between 10 ms and 5 s. After that delay, the calls that are currently queued should have left
   * the queue.
   */
  long retryAfterMillis() {
    long queueTimeMillis = Duration.ofNanos(lastQueueTimeNanos).toMillis();
    return Math.max(
        MIN_RETRY_AFTER.toMillis(), Math.min(MAX_RETRY_AFTER.toMillis(), queueTimeMillis));
  }

  int utilizationPermille() {
    return utilization.permille();
  }

  /**
   * Returns the age of the oldest queued call, or 0 if the queue is empty. The value is accurate to
   * one sweep interval.
   */
  long queueAgeNanos() {
    return queued() == 0 ? 0 : Math.max(0, nowNanos() - oldestArrivedNanos);
  }

  /**
   * Returns the load report that is sent to callers.
   *
   * @param overloadLevel the value for {@link LoadReport#overloadLevel}
   */
  LoadReport report(int overloadLevel) {
    int ageMicros = (int) Math.min(Integer.MAX_VALUE, queueAgeNanos() / 1000);
    return new LoadReport(
        runningWithoutUploads(), queued(), ageMicros, utilization.permille(), overloadLevel);
  }

  private long nowNanos() {
    return service.host().ticker().nowNanos();
  }
}
