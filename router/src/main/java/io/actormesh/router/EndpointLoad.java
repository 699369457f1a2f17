package io.actormesh.router;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The load of an endpoint, combined from two sources: this node's calls in flight to the endpoint,
 * and the load report in the endpoint's latest reply. Thread-safe; updates do not allocate.
 *
 * <p>The latency is a peak EWMA, as used by Finagle and Linkerd. A sample above the average
 * replaces the average immediately. A lower sample is blended in as {@code average * w + sample *
 * (1 - w)}, where {@code w = exp(-elapsed / 10 s)}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class EndpointLoad {

  /**
   * The latency assumed for an endpoint that has not replied yet. The value is the same as in
   * Linkerd.
   */
  public static final long UNKNOWN_LATENCY_NANOS = 30_000_000;

  /** The latency recorded for a failure that carries no retry-after delay. */
  public static final long FAILURE_NANOS = 5_000_000_000L;

  // Field updaters are used instead of atomic objects, because each separate object would cost a
  // cache miss. This matters for services with thousands of endpoints.
  private static final AtomicLongFieldUpdater<EndpointLoad> LATENCY =
      AtomicLongFieldUpdater.newUpdater(EndpointLoad.class, "latency");
  private static final AtomicIntegerFieldUpdater<EndpointLoad> IN_FLIGHT =
      AtomicIntegerFieldUpdater.newUpdater(EndpointLoad.class, "inFlight");

  private static final double DECAY_NANOS = 10e9;
  private static final double CALLS_REPORT_TTL_NANOS = 1e9;
  // A reported utilization stays valid for several seconds, because utilization changes more slowly
  // than the number of outstanding calls.
  private static final double UTILIZATION_TTL_NANOS = 10e9;
  private static final int SATURATED_QUEUE_AGE_MICROS = 10_000;

  // Each of these longs packs a float value and its timestamp (in units of 2^20 ns), so that both
  // are read and written atomically.
  private volatile long latency;
  private volatile long otherCallersCalls;
  private volatile long busy;
  private volatile int inFlight;
  private volatile @Nullable LocalInstance localInstance;
  private final LoadForecast forecast = new LoadForecast();

  /** Returns the instance itself if it runs in this JVM, or else null. */
  public @Nullable LocalInstance localInstance() {
    return localInstance;
  }

  public void setLocalInstance(@Nullable LocalInstance instance) {
    localInstance = instance;
  }

  public LoadForecast forecast() {
    return forecast;
  }

  /** Returns the number of calls in flight from this node to the endpoint. */
  public int inFlight() {
    return inFlight;
  }

  /** Increments the number of calls in flight when a call is sent. */
  public void begin() {
    IN_FLIGHT.incrementAndGet(this);
  }

  /**
   * Decrements the number of calls in flight. Must be called once for each {@link #begin},
   * regardless of the outcome.
   */
  public void end() {
    IN_FLIGHT.decrementAndGet(this);
  }

  /**
   * Records the number of running and queued calls, from all callers, that the instance reported in
   * a reply. Must be called before {@link #end}.
   */
  public void reported(int reportedCalls, long nowNanos) {
    int otherCalls = Math.max(0, reportedCalls + 1 - inFlight);
    otherCallersCalls = pack(otherCalls, nowNanos);
    forecast.recordOtherCalls(otherCalls, nowNanos);
  }

  /**
   * Records the utilization that the instance reported, as {@code max(thread utilization, min(1,
   * queue age / 10 ms))}. The queue age is included because an instance that waits for downstream
   * replies can be saturated while its thread is idle.
   *
   * @param queueAgeMicros the time that the oldest queued call has waited
   * @param utilizationPermille the fraction of time that the instance's thread was busy, from 0 to
   *     1000
   */
  public void busy(int queueAgeMicros, int utilizationPermille, long nowNanos) {
    float queueSaturation = Math.min(1, queueAgeMicros / (float) SATURATED_QUEUE_AGE_MICROS);
    busy = pack(Math.max(queueSaturation, utilizationPermille / 1000f), nowNanos);
  }

  /**
   * Records a failure as a slow reply, so that an endpoint that fails immediately does not appear
   * fast. The recorded latency is at least the retry-after delay, or at least {@link
   * #FAILURE_NANOS} if the endpoint requested no delay.
   *
   * @param retryAfterNanos the retry-after delay requested by the endpoint, or 0
   */
  public void failed(long latencyNanos, long retryAfterNanos, long nowNanos) {
    long penalty = retryAfterNanos > 0 ? retryAfterNanos : FAILURE_NANOS;
    answered(Math.max(latencyNanos, penalty), nowNanos);
  }

  /** Updates the peak EWMA (exponentially weighted moving average) with the latency of a reply. */
  public void answered(long latencyNanos, long nowNanos) {
    long before;
    long after;
    do {
      before = latency;
      float average = value(before);
      double decay = before == 0 ? 0 : Math.exp(-age(before, nowNanos) / DECAY_NANOS);
      float next =
          latencyNanos >= average
              ? latencyNanos
              : (float) (average * decay + latencyNanos * (1 - decay));
      after = pack(next, nowNanos);
    } while (!LATENCY.compareAndSet(this, before, after));
  }

  /** Resets the average latency to the given value. */
  public void renew(long latencyNanos, long nowNanos) {
    latency = pack((float) latencyNanos, nowNanos);
  }

  /**
   * Returns the estimated number of outstanding calls at the endpoint. This is the number of calls
   * in flight from this node plus the number from other nodes, according to the endpoint's latest
   * load report. The reported number decays linearly to zero over 1 second.
   */
  public double calls(long nowNanos) {
    long report = otherCallersCalls;
    float reportedCalls = value(report);
    double freshness = reportedCalls == 0 ? 0 : 1 - age(report, nowNanos) / CALLS_REPORT_TTL_NANOS;
    return inFlight + (freshness > 0 ? reportedCalls * freshness : 0);
  }

  /**
   * Returns the last reported utilization, from 0 to 1. The value decays linearly to zero over 10
   * seconds.
   */
  public double busy(long nowNanos) {
    long report = busy;
    double freshness = 1 - age(report, nowNanos) * (1 / UTILIZATION_TTL_NANOS);
    return freshness > 0 ? value(report) * freshness : 0;
  }

  /**
   * Returns whether the load estimate is current, that is, this node has calls in flight or has
   * received a load report within the last second.
   */
  public boolean known(long nowNanos) {
    long report = otherCallersCalls;
    return inFlight > 0 || (report != 0 && age(report, nowNanos) < CALLS_REPORT_TTL_NANOS);
  }

  /**
   * Returns the expected latency in nanoseconds. The estimate decays exponentially while no new
   * samples arrive.
   */
  public double latencyNanos(long nowNanos) {
    long packed = latency;
    return packed == 0
        ? UNKNOWN_LATENCY_NANOS
        : value(packed) * Math.exp(-age(packed, nowNanos) / DECAY_NANOS);
  }

  private static long pack(float value, long nowNanos) {
    // The lowest bit is always set, so that a packed value is never 0, which means "no value".
    return (long) Float.floatToRawIntBits(value) << 32 | (nowNanos >>> 20 & 0xffffffffL) | 1;
  }

  private static float value(long packed) {
    return Float.intBitsToFloat((int) (packed >>> 32));
  }

  private static double age(long packed, long nowNanos) {
    // The subtraction uses ints so that the result is correct after the timestamp wraps around.
    return Math.max(0, (int) (nowNanos >>> 20) - (int) packed) * (double) (1 << 20);
  }
}
