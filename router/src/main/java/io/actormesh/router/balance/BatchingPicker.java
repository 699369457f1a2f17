package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A picker that sends a few consecutive calls to the same endpoint, so that they share the reads
 * and writes of one link. A busy caller must spread its calls over many hosts to load them evenly,
 * and would otherwise need system calls for almost every call. The balancer picks the endpoint of
 * each batch, so the long-term distribution is unchanged. No call waits for a batch to fill.
 *
 * <p>Every 20 ms, the batch size is set to the smallest of these limits, or to 1 unless the calls
 * are {@linkplain SubsetState#hasFastCalls fast}:
 *
 * <ul>
 *   <li>32 calls
 *   <li>the calls that this node makes in 250 microseconds, so that there are no batches below
 *       8,000 calls per second
 *   <li>the calls that an instance processes in 500 microseconds, which bounds the added queueing
 *       delay. The processing time is overestimated by attributing the utilization of all endpoints
 *       to this node's calls, so the size may gradually exceed this limit while the entire median
 *       latency is below 500 microseconds.
 * </ul>
 *
 * <p>The fields are deliberately not synchronized. A data race only changes the length of a batch.
 */
final class BatchingPicker implements Picker {

  private static final long INTERVAL_NANOS = 20_000_000;
  private static final int MAX_BATCH_SIZE = 32;
  private static final long MAX_BATCH_NANOS = 250_000;
  private static final double MAX_QUEUEING_NANOS = 500_000;
  private static final int MAX_SAMPLE_SIZE = 256;

  private final Picker algorithm;
  private final CandidateEndpoints candidates;
  private final SubsetState state;
  private final AtomicLong intervalStartNanos = new AtomicLong();

  private int picks;
  private int batchSize = 1;
  private int remaining;
  private long batchStartNanos;
  private @Nullable Endpoint target;

  BatchingPicker(Picker algorithm, CandidateEndpoints candidates, SubsetState state) {
    this.algorithm = algorithm;
    this.candidates = candidates;
    this.state = state;
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    if (!state.hasFastCalls()) {
      return algorithm.pick(call);
    }
    long now = call.nowNanos();
    picks++;
    Endpoint current = target;
    if (current != null
        && remaining > 0
        && now - batchStartNanos < MAX_BATCH_NANOS
        && candidates.accepts(current, call)) {
      remaining--;
      return current.picked();
    }
    resizeIfDue(now);
    Optional<Endpoint> picked = algorithm.pick(call);
    if (batchSize > 1) {
      target = picked.isPresent() && isHealthy(picked.get()) ? picked.get() : null;
      remaining = batchSize - 1;
      batchStartNanos = now;
    }
    return picked;
  }

  /** Returns false for a slow or failing endpoint, which the balancer probes with single calls. */
  private static boolean isHealthy(Endpoint endpoint) {
    return endpoint.trackRecord().failing() == 0
        && endpoint.trackRecord().latencyNanos() < SubsetState.FAST_CALL_NANOS;
  }

  private void resizeIfDue(long nowNanos) {
    long start = intervalStartNanos.get();
    long elapsed = nowNanos - start;
    if ((start == 0 || elapsed >= INTERVAL_NANOS)
        && intervalStartNanos.compareAndSet(start, nowNanos | 1)) {
      double callsPerNano = start == 0 ? 0 : picks / (double) elapsed;
      picks = 0;
      double byRate = callsPerNano * MAX_BATCH_NANOS;
      double byUtilization =
          callsPerNano * MAX_QUEUEING_NANOS / Math.max(1, totalUtilization(nowNanos));
      double byLatency =
          state.medianLatencyNanos() < MAX_QUEUEING_NANOS ? 1.25 * batchSize + 1 : 0.75 * batchSize;
      batchSize =
          (int) Math.min(Math.min(MAX_BATCH_SIZE, byRate), Math.max(byUtilization, byLatency));
    }
  }

  private double totalUtilization(long nowNanos) {
    int size = Math.min(MAX_SAMPLE_SIZE, candidates.size());
    int start = candidates.uniformRandomIndex();
    double sum = 0;
    for (int i = 0; i < size; i++) {
      sum += candidates.get((start + i) % candidates.size()).load().busy(nowNanos);
    }
    return sum * candidates.size() / size;
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return algorithm.score(endpoint, call);
  }

  @Override
  public double localityCost(Endpoint endpoint, RoutedCall call) {
    return algorithm.localityCost(endpoint, call);
  }
}
