package io.actormesh.runtime.client.diagnostics;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A sample of recently failed calls. Each pair of a service and a failure code has its own records,
 * which only its own failures displace. To keep failing a call cheap under overload, at most one
 * failure per pair is recorded every 100 ms. This class is thread-safe, and only the first failure
 * of a pair takes a lock.
 */
public final class RecentFailures {
  private static final int MAX_PER_PAIR = 20;

  /** The number of records that the pairs divide among themselves. Each keeps at least one. */
  private static final int SHARED_RECORDS = 1000;

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
  private static final Comparator<FailedCall> NEWEST_FIRST =
      (a, b) -> Long.signum(b.atNanos() - a.atNanos());

  private record Pair(String service, FailureCode code) {}

  /** The throttle and the records of one pair, newest first. */
  private record Bucket(LogThrottle throttle, AtomicReference<List<FailedCall>> records) {}

  private final Map<Pair, Bucket> buckets = new ConcurrentHashMap<>();

  /**
   * Decides whether to record a call that has just failed.
   *
   * @return the number of failures with this service and code that were skipped since the last
   *     recorded one, or -1 if this failure should be skipped too
   */
  public long trySample(String service, FailureCode code, long nowNanos) {
    return bucket(service, code, nowNanos).throttle().tryAcquire(nowNanos);
  }

  public void add(String service, FailedCall failed) {
    Bucket bucket = bucket(service, failed.detail().code(), failed.atNanos());
    int max = Math.max(1, Math.min(MAX_PER_PAIR, SHARED_RECORDS / buckets.size()));
    bucket
        .records()
        .updateAndGet(old -> Stream.concat(Stream.of(failed), old.stream()).limit(max).toList());
  }

  /**
   * Returns up to {@code max} matching records, newest first. No pair contributes a further record
   * before every other pair has contributed as many.
   */
  public List<FailedCall> latest(Predicate<FailedCall> filter, int max) {
    record Ranked(int rank, FailedCall call) {}
    List<Ranked> all = new ArrayList<>();
    for (Bucket bucket : buckets.values()) {
      int rank = 0;
      for (FailedCall call : requireNonNull(bucket.records().get())) {
        if (filter.test(call)) {
          all.add(new Ranked(rank++, call));
        }
      }
    }
    all.sort(Comparator.comparingInt(Ranked::rank).thenComparing(Ranked::call, NEWEST_FIRST));
    return all.stream().limit(max).map(Ranked::call).sorted(NEWEST_FIRST).toList();
  }

  private Bucket bucket(String service, FailureCode code, long nowNanos) {
    Pair pair = new Pair(service, code);
    Bucket bucket = buckets.get(pair);
    return bucket != null
        ? bucket
        : buckets.computeIfAbsent(
            pair,
            unused ->
                new Bucket(
                    new LogThrottle(SAMPLE_INTERVAL, nowNanos), new AtomicReference<>(List.of())));
  }
}
