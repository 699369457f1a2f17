package io.actormesh.runtime.client;

import io.actormesh.router.resilience.Hedger;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hedging state and counters of this node's calls to one operation. Thread-safe. */
final class HedgedOperation {

  private static final Logger LOG = LoggerFactory.getLogger(HedgedOperation.class);

  final Hedger hedger;
  final LongAdder sent = new LongAdder();
  final LongAdder won = new LongAdder();
  final LongAdder canceled = new LongAdder();
  private final String service;
  private final String operation;
  private final Map<Enum<?>, LongAdder> skipped = new ConcurrentHashMap<>();

  HedgedOperation(String service, String operation, Hedger hedger) {
    this.service = service;
    this.operation = operation;
    this.hedger = hedger;
  }

  /**
   * Counts an excluded call, and logs the first one. A node that only calls a service may not know
   * its contract or placement at startup, so policy validation cannot report every exclusion.
   */
  void recordExcluded(HedgeExclusion exclusion) {
    if (exclusion.coversOperation() && !skipped.containsKey(exclusion)) {
      LOG.info(
          "hedge-after does not apply to {}/{}, because {}.", service, operation, exclusion.reason);
    }
    recordSkipped(exclusion);
  }

  /** Counts a call that was not hedged because of a {@link Hedger.Verdict} or an exclusion. */
  void recordSkipped(Enum<?> reason) {
    LongAdder count = skipped.get(reason);
    (count == null ? skipped.computeIfAbsent(reason, unused -> new LongAdder()) : count)
        .increment();
  }

  HedgeSnapshot snapshot() {
    Map<String, Long> reasons = new TreeMap<>();
    skipped.forEach(
        (reason, count) -> reasons.put(reason.name().toLowerCase(Locale.ROOT), count.sum()));
    long delayNanos = Math.max(0, hedger.latestDelayNanos());
    return new HedgeSnapshot(
        service, operation, delayNanos, sent.sum(), won.sum(), canceled.sum(), reasons);
  }
}
