package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The call counters of a hosted instance. Recording is thread-safe, lock-free and allocation-free.
 * The current numbers of queued and running calls are not tracked here, but are read from the host
 * through {@link MetricSource#INSTANCE_LOADS}.
 */
public final class HostStats {

  private final InstanceId id;
  private final Ticker ticker;

  private final LatencyRecorder queueWait = new LatencyRecorder();
  private final LatencyRecorder serviceTime = new LatencyRecorder();
  private final LongAdder errors = new LongAdder();
  private final LongAdder restarts = new LongAdder();
  private final PriorityCounters shadowRejections = new PriorityCounters();
  private final PriorityCounters rejections = new PriorityCounters();
  private final ReasonCounters drops = new ReasonCounters();
  private final StreamStats streams = new StreamStats();
  private final RecentWindow window;

  HostStats(InstanceId id, Ticker ticker) {
    this.id = id;
    this.ticker = ticker;
    this.window = new RecentWindow(ticker.nowNanos());
  }

  /** Records the start of a call and the time that it spent in the queue. */
  public void recordStart(long queueWaitNanos) {
    queueWait.record(queueWaitNanos);
  }

  /**
   * Records the reply to a started call.
   *
   * @param serviceNanos the time since the call was started
   * @param error whether the reply is an application error
   */
  public void recordReply(long serviceNanos, boolean error) {
    if (error) {
      errors.increment();
    }
    serviceTime.record(serviceNanos);
  }

  /** Records that the instance failed or stopped and is being replaced. */
  public void recordRestart() {
    restarts.increment();
  }

  /**
   * Records that a started call failed without a reply.
   *
   * @param reason a value from a small fixed set, such as {@code FAILED}
   * @param serviceNanos the time since the call was started
   */
  public void recordFailure(String reason, Priority priority, long serviceNanos) {
    rejections.count(reason, priority);
    serviceTime.record(serviceNanos);
  }

  /**
   * Records that a call was rejected before it started.
   *
   * @param reason a value from a small fixed set, such as {@code QUEUE_FULL}
   */
  public void recordRejection(String reason, Priority priority) {
    rejections.count(reason, priority);
  }

  /** Records that shadow mode admitted a call that a limit would otherwise have rejected. */
  public void recordShadowRejection(Priority priority) {
    shadowRejections.count("overload", priority);
  }

  /** Records that a duplicate reply to a call was dropped. */
  public void recordDuplicateReply() {
    drops.count("SECOND_REPLY");
  }

  /**
   * Records that a reply was dropped because the call had already failed, for example by exceeding
   * its deadline.
   */
  public void recordLateReply() {
    drops.count("LATE_REPLY");
  }

  /** Records that an accepted one-way call was discarded when its instance was stopped. */
  public void recordAbandoned() {
    drops.count("ABANDONED");
  }

  /** Records that a request or reply stream was opened. */
  public void streamOpened() {
    streams.opened();
  }

  /** Records that a stream element was sent or received. */
  public void streamElement() {
    streams.element();
  }

  /**
   * Records the termination of a stream.
   *
   * @param outcome a value from a small fixed set; {@code OK} if the stream completed normally
   */
  public void streamEnded(String outcome) {
    streams.ended(outcome);
  }

  /**
   * Returns a snapshot of the counters combined with the load that the host reported. A null load
   * is treated as idle.
   */
  HostSnapshot snapshot(@Nullable InstanceLoad load) {
    LatencyDistribution completed = serviceTime.distribution();
    InstanceLoad currentLoad =
        load == null ? new InstanceLoad(id.service(), id.instance(), 0, 0, 0) : load;
    return new HostSnapshot(
        currentLoad,
        queueWait.distribution(),
        queueWait.sumNanos(),
        completed,
        serviceTime.sumNanos(),
        advanceWindow(completed),
        errors.sum(),
        restarts.sum(),
        rejections.sums(),
        shadowRejections.sums(),
        drops.sums(),
        streams.snapshot());
  }

  void tick() {
    RecentSnapshot unused = advanceWindow(serviceTime.distribution());
  }

  private RecentSnapshot advanceWindow(LatencyDistribution completed) {
    return window.advance(ticker.nowNanos(), errors.sum(), 0, 0, completed);
  }

  InstanceId id() {
    return id;
  }
}
