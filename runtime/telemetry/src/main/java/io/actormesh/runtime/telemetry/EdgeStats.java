package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The call counters of one edge, which is a combination of a caller, an operation and an endpoint.
 * Recording is thread-safe, lock-free and allocation-free. Callers should cache this object with
 * the endpoint, and must pair every {@link #recordStart} with exactly one {@link #recordEnd} or
 * {@link #recordWithdrawn}.
 */
public final class EdgeStats {

  private static final int STARTED = 0;
  private static final int NANOS = 1;
  private static final int REQUEST_BYTES = 2;
  private static final int REPLY_BYTES = 3;
  private static final int FIRST_BUCKET = 4;

  private final EdgeId id;
  private final Ticker ticker;
  private final StripedLongs counts = new StripedLongs(FIRST_BUCKET + LatencyBuckets.COUNT);
  private final Map<FailureCode, LongAdder> failures = new ConcurrentHashMap<>(4);
  private final LongAdder retried = new LongAdder();
  private final RecentWindow window;
  private final StreamStats streams = new StreamStats();
  private volatile @Nullable Supplier<EdgeStats> successor;

  // The totals at the end of the previous interval, guarded by the lock of the CallHistory.
  private LatencyDistribution sampledLatency = LatencyDistribution.EMPTY;
  private long sampledCalls;
  private long sampledFailures;

  EdgeStats(EdgeId id, Ticker ticker) {
    this.id = id;
    this.ticker = ticker;
    this.window = new RecentWindow(ticker.nowNanos());
  }

  /** Returns the identifier of this edge. */
  public EdgeId id() {
    return id;
  }

  /** Records the start of a call, which is in flight until {@link #recordEnd} is called. */
  public void recordStart() {
    Supplier<EdgeStats> replacement = successor;
    if (replacement != null) {
      replacement.get().recordStart();
      return;
    }
    counts.stripe().getAndIncrement(STARTED);
  }

  /**
   * Records the completion of a call.
   *
   * @param code the failure code, or null if the call received a reply
   * @param latencyNanos the time since {@link #recordStart}
   * @param requestBytes the size of the encoded request, or 0 if the request was not encoded
   * @param replyBytes the size of the encoded reply, or 0 if there was none
   */
  public void recordEnd(
      @Nullable FailureCode code, long latencyNanos, int requestBytes, int replyBytes) {
    Supplier<EdgeStats> replacement = successor;
    if (replacement != null) {
      replacement.get().recordEnd(code, latencyNanos, requestBytes, replyBytes);
      return;
    }
    AtomicLongArray stripe = counts.stripe();
    stripe.getAndAdd(NANOS, Math.max(0, latencyNanos));
    stripe.getAndAdd(REQUEST_BYTES, requestBytes);
    stripe.getAndAdd(REPLY_BYTES, replyBytes);
    stripe.getAndIncrement(FIRST_BUCKET + LatencyBuckets.indexOf(latencyNanos));
    if (code != null) {
      failureCounter(code).increment();
    }
  }

  /**
   * Records that another attempt replaced a failed one, which was therefore not a call's outcome.
   */
  public void recordRetried() {
    retried.increment();
  }

  /** Reverts {@link #recordStart} for an attempt that neither ran nor failed. */
  public void recordWithdrawn() {
    Supplier<EdgeStats> replacement = successor;
    if (replacement != null) {
      replacement.get().recordWithdrawn();
      return;
    }
    counts.stripe().getAndDecrement(STARTED);
  }

  /** Records that a request or reply stream was opened on this edge. */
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
   * @param code the failure code, or null if the stream completed normally
   */
  public void streamEnded(@Nullable FailureCode code) {
    streams.ended(code == null ? "OK" : code.code());
  }

  /**
   * Returns the number of calls in flight. The value is a non-atomic sum of striped counters, so it
   * is suitable for monitoring but not for enforcing limits.
   */
  public long inFlight() {
    // Completions are read before starts so that the difference is never negative.
    long completed = latency().count();
    return counts.sum(STARTED) - completed;
  }

  /**
   * Returns a snapshot of the counters. Even with concurrent updates, the snapshot satisfies failed
   * ≤ completed ≤ started.
   */
  public EdgeSnapshot snapshot() {
    Map<FailureCode, Long> failed = failureCounts();
    LatencyDistribution latency = latency();
    long started = counts.sum(STARTED);
    RecentSnapshot recent = advanceWindow(failed, latency);
    return new EdgeSnapshot(
        id,
        started,
        latency,
        counts.sum(NANOS),
        failed,
        counts.sum(REQUEST_BYTES),
        counts.sum(REPLY_BYTES),
        streams.snapshot(),
        recent);
  }

  /**
   * Advances the sliding window of recent rates and latencies. {@link #snapshot} also advances it.
   */
  void tick() {
    RecentSnapshot unused = advanceWindow(failureCounts(), latency());
  }

  /** Returns the calls that have completed since the previous invocation. */
  CallInterval completeInterval() {
    long retries = retried.sum();
    Map<FailureCode, Long> failed = failureCounts();
    LatencyDistribution latency = latency();
    long calls = latency.count() - retries;
    long failedCalls = total(failed) - failed.getOrDefault(FailureCode.REJECTED, 0L) - retries;
    CallInterval interval =
        new CallInterval(
            calls - sampledCalls,
            failedCalls - sampledFailures,
            latency.since(sampledLatency).sparse());
    sampledLatency = latency;
    sampledCalls = calls;
    sampledFailures = failedCalls;
    return interval;
  }

  private RecentSnapshot advanceWindow(Map<FailureCode, Long> failed, LatencyDistribution latency) {
    long rejected = failed.getOrDefault(FailureCode.REJECTED, 0L);
    return window.advance(ticker.nowNanos(), total(failed), rejected, retried.sum(), latency);
  }

  /**
   * Marks these counters as evicted. A caller may still hold this object when the endpoint
   * reappears, so later calls are recorded in the counters that {@code replacement} supplies.
   */
  void retire(Supplier<EdgeStats> replacement) {
    successor = replacement;
  }

  /**
   * Returns whether this edge has no calls in flight, no open streams, and no calls that completed
   * within the sliding window.
   */
  boolean isIdle() {
    return inFlight() == 0 && streams.open() == 0 && snapshot().recent().latency().count() == 0;
  }

  private LatencyDistribution latency() {
    return LatencyDistribution.of(counts.sumsFrom(FIRST_BUCKET));
  }

  private Map<FailureCode, Long> failureCounts() {
    Map<FailureCode, Long> sums = new EnumMap<>(FailureCode.class);
    failures.forEach((code, adder) -> sums.put(code, adder.sum()));
    return sums;
  }

  private LongAdder failureCounter(FailureCode code) {
    LongAdder existing = failures.get(code);
    return existing == null ? failures.computeIfAbsent(code, unused -> new LongAdder()) : existing;
  }

  private static long total(Map<FailureCode, Long> failed) {
    long total = 0;
    for (long count : failed.values()) {
      total += count;
    }
    return total;
  }
}
