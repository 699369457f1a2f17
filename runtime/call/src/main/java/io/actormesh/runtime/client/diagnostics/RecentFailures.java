package io.actormesh.runtime.client.diagnostics;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A sample of recently failed calls. Up to 20 calls are retained for each failure code, so that
 * frequent failures do not displace rare ones. To keep failing a call cheap under overload, at most
 * one failure per code is recorded every 100 ms, and the rest are only counted. This class is
 * thread-safe.
 */
public final class RecentFailures {

  private static final int MAX_PER_CODE = 20;
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private final Map<FailureCode, Bucket> buckets = new EnumMap<>(FailureCode.class);

  /** The recent failures with one failure code. */
  private static final class Bucket {

    private final LogThrottle throttle;
    private final Deque<FailedCall> samples = new ArrayDeque<>();

    Bucket(long nowNanos) {
      this.throttle = new LogThrottle(SAMPLE_INTERVAL, nowNanos);
    }

    synchronized void add(FailedCall failed) {
      samples.addFirst(failed);
      if (samples.size() > MAX_PER_CODE) {
        samples.removeLast();
      }
    }

    synchronized List<FailedCall> latest() {
      return List.copyOf(samples);
    }
  }

  public RecentFailures(long nowNanos) {
    for (FailureCode code : FailureCode.values()) {
      buckets.put(code, new Bucket(nowNanos));
    }
  }

  /**
   * Decides whether to record a call that has just failed.
   *
   * @return the number of failures with this code that were skipped since the last recorded
   *     failure, or -1 if this failure should be skipped too
   */
  public long trySample(FailureCode code, long nowNanos) {
    return bucket(code).throttle.tryAcquire(nowNanos);
  }

  public void add(FailedCall failed) {
    bucket(failed.detail().code()).add(failed);
  }

  /** Returns the recorded failures, newest first. */
  public List<FailedCall> latest() {
    return buckets.values().stream()
        .flatMap(bucket -> bucket.latest().stream())
        .sorted(Comparator.comparingLong((FailedCall call) -> -call.atNanos()))
        .toList();
  }

  private Bucket bucket(FailureCode code) {
    return Objects.requireNonNull(buckets.get(code));
  }
}
