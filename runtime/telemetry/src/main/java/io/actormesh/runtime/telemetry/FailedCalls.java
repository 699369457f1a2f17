package io.actormesh.runtime.telemetry;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The calls of this node that have failed after all attempts, by caller, service and failure code.
 * Thread-safe.
 */
public final class FailedCalls {

  /** The maximum number of counters, which keeps a node's report well below Artery's frame size. */
  private static final int MAX_COUNTERS = 400;

  private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_SPAN_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** The period of {@link Sum#count}. */
  public static final Duration PERIOD = Duration.ofMinutes(15);

  /** The longest time for which a failure remains counted after the {@link #PERIOD}. */
  private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(15);

  /**
   * The failures of one service with one code. The component names are part of the wire format.
   *
   * @param count the number of failures in the {@link #PERIOD}
   * @param total the number of failures since the start of the node
   * @param millisAgo the time since the latest failure, up to one second too long
   */
  public record Sum(String service, String code, long count, long total, long millisAgo) {

    /** Returns the identity of the service and code. */
    public String key() {
      return service + " " + code;
    }

    /** Adds the failures of another caller or node. */
    public Sum plus(Sum other) {
      return new Sum(
          service,
          code,
          count + other.count,
          total + other.total,
          Math.min(millisAgo, other.millisAgo));
    }
  }

  /**
   * The failures of one caller with one code.
   *
   * @param caller the calling service or node, or an empty string if it is unknown
   * @param recurringMillis the time in which the last three failures occurred, if the next one is
   *     not overdue at that rate, and otherwise 0. Failures within one second count once.
   */
  public record Count(
      String caller, String service, String code, long count, long recurringMillis) {}

  private record Key(String caller, String service, String code) {}

  private final Map<Key, Counter> counters = new ConcurrentHashMap<>();
  private final Ticker ticker;

  FailedCalls(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Records a failed call.
   *
   * @param service the called service, whose contract must be known to this node
   * @param code the failure code, such as {@code MESH-DEADLINE}
   */
  public void record(String caller, String service, String code) {
    Counter counter = counters.get(new Key(caller, service, code));
    if (counter == null) {
      Key key = new Key(counters.size() < MAX_COUNTERS ? caller : "", service, code);
      counter = counters.computeIfAbsent(key, unused -> new Counter());
    }
    counter.record(ticker.nowNanos());
  }

  /** Returns the counts since the start of the node. */
  public List<Count> counts() {
    long now = ticker.nowNanos();
    List<Count> counts = new ArrayList<>();
    counters.forEach(
        (key, counter) ->
            counts.add(
                new Count(
                    key.caller(),
                    key.service(),
                    key.code(),
                    counter.count.sum(),
                    counter.recurringMillis(now))));
    return counts;
  }

  /** Returns the failures of all callers, by {@link Sum#key}. */
  public NavigableMap<String, Sum> sums() {
    long now = ticker.nowNanos();
    NavigableMap<String, Sum> sums = new TreeMap<>();
    counters.forEach(
        (key, counter) -> {
          Sum sum = counter.sum(key, now);
          sums.merge(sum.key(), sum, Sum::plus);
        });
    return sums;
  }

  void writeMetrics(MetricWriter out) {
    counters.forEach(
        (key, counter) ->
            out.with("caller", key.caller())
                .with("service", key.service())
                .with("code", key.code())
                .counter(
                    "mesh_calls_failed",
                    "Number of calls that failed after all attempts. Beyond 400 label combinations, `caller` is empty.",
                    counter.count));
  }

  /** The first failure of a step, with the number of failures that preceded it. */
  private record Mark(long atNanos, long before) {

    boolean isInPeriod(long nowNanos) {
      return nowNanos - atNanos < PERIOD.toNanos() + STEP_NANOS;
    }
  }

  private static final class Counter {
    final LongAdder count = new LongAdder();

    /** The steps that had a failure, oldest first. */
    private final AtomicReference<List<Mark>> marks = new AtomicReference<>(List.of());

    /** The times of up to three failures, oldest first. A lost update only omits a sample. */
    private volatile List<Long> samples = List.of();

    void record(long nowNanos) {
      // The mark precedes the increment. If the swap fails, another thread has marked this step.
      List<Mark> steps = requireNonNull(marks.get());
      if (steps.isEmpty() || nowNanos - steps.get(steps.size() - 1).atNanos() >= STEP_NANOS) {
        Stream<Mark> kept = steps.stream().filter(mark -> mark.isInPeriod(nowNanos));
        marks.compareAndSet(
            steps, Stream.concat(kept, Stream.of(new Mark(nowNanos, count.sum()))).toList());
      }
      count.increment();
      List<Long> times = samples;
      if (times.isEmpty() || nowNanos - times.get(times.size() - 1) >= SAMPLE_NANOS) {
        samples =
            Stream.concat(times.stream().skip(times.size() == 3 ? 1 : 0), Stream.of(nowNanos))
                .toList();
      }
    }

    Sum sum(Key key, long nowNanos) {
      Optional<Mark> first =
          requireNonNull(marks.get()).stream()
              .filter(mark -> mark.isInPeriod(nowNanos))
              .findFirst();
      long total = count.sum();
      List<Long> times = samples;
      long ageNanos = times.isEmpty() ? 0 : Math.max(0, nowNanos - times.get(times.size() - 1));
      return new Sum(
          key.service(),
          key.code(),
          total - first.map(Mark::before).orElse(total),
          total,
          TimeUnit.NANOSECONDS.toMillis(ageNanos));
    }

    long recurringMillis(long nowNanos) {
      List<Long> times = samples;
      if (times.size() < 3) {
        return 0;
      }
      long span = times.get(2) - times.get(0);
      // A pause of three times the shorter interval indicates that the failures have ended.
      long interval = Math.min(times.get(1) - times.get(0), times.get(2) - times.get(1));
      return span <= MAX_SPAN_NANOS && nowNanos - times.get(2) <= 3 * interval
          ? TimeUnit.NANOSECONDS.toMillis(span)
          : 0;
    }
  }
}
