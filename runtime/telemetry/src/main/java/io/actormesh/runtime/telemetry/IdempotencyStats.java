package io.actormesh.runtime.telemetry;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The counters of deduplicated operations and idempotency keys. This class is thread-safe. */
public final class IdempotencyStats {

  /** The way in which a host has handled a call with an idempotency key. */
  public enum Result {
    EXECUTED,
    REPLAYED,
    KEY_REUSED,
    KEY_IN_USE,
    REPLY_LOST,
    LOOKUP_FAILED
  }

  /** The counters of one operation. */
  public static final class Counters {

    private final String service;
    private final String operation;
    private final Map<Result, LongAdder> results = new EnumMap<>(Result.class);
    private final LongAdder unstoredReplies = new LongAdder();

    private Counters(String service, String operation) {
      this.service = service;
      this.operation = operation;
      for (Result result : Result.values()) {
        results.put(result, new LongAdder());
      }
    }

    public String service() {
      return service;
    }

    public String operation() {
      return operation;
    }

    public void record(Result result) {
      requireNonNull(results.get(result)).increment();
    }

    public long count(Result result) {
      return requireNonNull(results.get(result)).sum();
    }

    /** Counts a first reply that could not be encoded or written. */
    public void recordUnstoredReply() {
      unstoredReplies.increment();
    }

    public long unstoredReplies() {
      return unstoredReplies.sum();
    }
  }

  private final Map<String, Counters> operations = new ConcurrentHashMap<>();

  /** Returns the counters of a hosted operation. */
  public Counters of(String service, String operation) {
    return operations.computeIfAbsent(
        service + "/" + operation, path -> new Counters(service, operation));
  }

  public List<Counters> operations() {
    return List.copyOf(operations.values());
  }

  void writeMetrics(MetricWriter node) {
    for (Counters each : operations()) {
      MetricWriter out = node.with("service", each.service()).with("operation", each.operation());
      for (Result result : Result.values()) {
        out.with("result", result.name().toLowerCase(Locale.ROOT))
            .counter(
                "mesh_deduplicated_calls",
                "Number of served calls to deduplicated operations. `result` is `executed` for a"
                    + " first call, `replayed`, `key_reused`, `key_in_use` or `reply_lost` for a repeat,"
                    + " or `lookup_failed`.",
                each.count(result));
      }
      out.counter(
          "mesh_deduplicated_replies_unstored",
          "Number of first replies that were sent but could not be stored for repeats. The node's log has the cause.",
          each.unstoredReplies());
    }
  }
}
