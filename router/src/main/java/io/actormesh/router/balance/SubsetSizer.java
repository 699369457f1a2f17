package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides how far a caller widens its subset. Level 0 is the narrowest subset, and each further
 * level doubles it. A picking thread samples the endpoints at most every 20 ms, without allocating,
 * and requires the highest level that one of these rules demands:
 *
 * <ul>
 *   <li>Failures: the healthy endpoints must have at least 3/4 of the weight of level 0. If more
 *       than 20% of the recent attempts failed, the subset doubles.
 *   <li>Overload: the subset doubles if its mean utilization exceeds 80%. It stays wide while
 *       halving it could exceed that utilization.
 *   <li>Hot caller: per unit of weight, this node may have 0.25 calls in flight, or half as many as
 *       all other callers together. This rule is skipped for fast calls, which are mostly in
 *       transit and therefore missing from the load reports.
 * </ul>
 *
 * <p>The constants were tuned with {@code SubsettingTest}.
 */
final class SubsetSizer {

  private static final long SAMPLE_INTERVAL_NANOS = 20_000_000;
  private static final double SAMPLE_WEIGHT = 0.2;
  private static final double MIN_HEALTHY_FRACTION = 0.75;
  private static final double MAX_FAILURE_RATE = 0.2;
  private static final double MAX_UTILIZATION = 0.8;
  private static final double SATURATED_UTILIZATION = 0.9;
  private static final double NEGLIGIBLE_CALLS_PER_WEIGHT = 0.25;
  private static final double MAX_RATIO_TO_OTHER_CALLERS = 0.5;

  // These are the calls in flight from this node, per unit of weight, that indicate a burst.
  private static final int BURST_CALLS = 4;
  private static final int BURST_FAST_CALLS = 64;

  // Larger subsets are sampled, which bounds the time that a pick can take.
  private static final int MAX_SAMPLE_SIZE = 256;

  private static final String FAILURES = "endpoints are failing";
  private static final String OVERLOAD = "endpoints are overloaded";
  private static final String HOT_CALLER = "this node makes more calls than other callers";

  private final CandidateEndpoints[] levels;
  private final double[] weights;
  private final int unitWeight;
  private final SubsetState state;
  private final AtomicLong lastSampleNanos = new AtomicLong();

  // Only the thread that advances lastSampleNanos uses these moving averages.
  private double ownCalls;
  private double otherCallsPerWeight;
  private double utilization;
  private boolean hasSample;

  SubsetSizer(List<CandidateEndpoints> levels, int unitWeight, SubsetState state) {
    this.unitWeight = unitWeight;
    this.levels = levels.toArray(CandidateEndpoints[]::new);
    this.state = state;
    this.weights = new double[this.levels.length];
    for (int level = 0; level < weights.length; level++) {
      for (int i = 0; i < this.levels[level].size(); i++) {
        weights[level] += this.levels[level].weight(i);
      }
    }
  }

  /** Returns the current level. */
  int level() {
    return Math.min(state.level(), levels.length - 1);
  }

  /**
   * Returns whether calls from this node are piling up on the endpoint. A burst can end before the
   * next sample, so each pick checks for it.
   */
  boolean hasBurst(Endpoint endpoint, long nowNanos) {
    int own = endpoint.inFlight();
    int limit = state.hasFastCalls() ? BURST_FAST_CALLS : BURST_CALLS;
    return own >= limit * endpoint.weight() / unitWeight
        && 2 * own > endpoint.load().calls(nowNanos);
  }

  /** Samples the endpoints and updates the level, unless the last sample is recent. */
  void updateIfDue(long nowNanos) {
    long last = lastSampleNanos.get();
    if ((last == 0 || nowNanos - last >= SAMPLE_INTERVAL_NANOS)
        && lastSampleNanos.compareAndSet(last, nowNanos | 1)) {
      int current = level();
      double latestUtilization = sample(current, nowNanos);
      int forFailures = levelForFailures(current);
      int forOverload = levelForOverload(current, latestUtilization);
      int needed = Math.max(levelForOwnCalls(), Math.max(forFailures, forOverload));
      String reason =
          needed == forFailures ? FAILURES : needed == forOverload ? OVERLOAD : HOT_CALLER;
      state.require(Math.min(needed, levels.length - 1), reason, nowNanos);
    }
  }

  /** Updates the moving averages and returns the current mean utilization. */
  private double sample(int level, long nowNanos) {
    CandidateEndpoints subset = levels[level];
    int size = Math.min(MAX_SAMPLE_SIZE, subset.size());
    int start = subset.uniformRandomIndex();
    double weight = 0;
    double own = 0;
    double others = 0;
    double busy = 0;
    for (int i = 0; i < size; i++) {
      Endpoint endpoint = subset.get((start + i) % subset.size());
      if (endpoint.selectable()) {
        int inFlight = endpoint.inFlight();
        weight += endpoint.weight();
        own += inFlight;
        others += Math.max(0, endpoint.load().calls(nowNanos) - inFlight);
        busy += endpoint.weight() * endpoint.load().busy(nowNanos);
      }
    }
    weight = Math.max(1, weight);
    double sampleWeight = hasSample ? SAMPLE_WEIGHT : 1;
    hasSample = true;
    ownCalls += sampleWeight * (own * subset.size() / size - ownCalls);
    otherCallsPerWeight += sampleWeight * (others / weight - otherCallsPerWeight);
    utilization += sampleWeight * (busy / weight - utilization);
    return busy / weight;
  }

  private int levelForFailures(int current) {
    int level = state.failureRate() > MAX_FAILURE_RATE ? current + 1 : 0;
    while (level < levels.length - 1 && !hasEnoughHealthyWeight(levels[level])) {
      level++;
    }
    return level;
  }

  private boolean hasEnoughHealthyWeight(CandidateEndpoints subset) {
    double missing = MIN_HEALTHY_FRACTION * weights[0];
    int stride = 1 + (subset.size() - 1) / MAX_SAMPLE_SIZE;
    int start = stride == 1 ? 0 : subset.uniformRandomIndex() % stride;
    for (int i = start; i < subset.size() && missing > 0; i += stride) {
      Endpoint endpoint = subset.get(i);
      if (endpoint.selectable() && endpoint.trackRecord().failing() <= MAX_FAILURE_RATE) {
        missing -= (double) stride * subset.weight(i);
      }
    }
    return missing <= 0;
  }

  private int levelForOverload(int current, double latestUtilization) {
    // The average lags behind a widening, so the latest sample must confirm it. A saturated subset
    // widens without waiting for the average, because its queues are already growing.
    if (Math.min(utilization, latestUtilization) > MAX_UTILIZATION
        || latestUtilization > SATURATED_UTILIZATION) {
      return current + 1;
    }
    // Halving the subset doubles this node's part of the utilization. That part cannot exceed its
    // calls in flight per instance.
    double ownPart = Math.min(utilization, ownCalls / levels[current].size());
    return utilization + ownPart > MAX_UTILIZATION ? current : 0;
  }

  private int levelForOwnCalls() {
    if (state.hasFastCalls()) {
      return 0;
    }
    double allowedPerWeight =
        Math.max(
            NEGLIGIBLE_CALLS_PER_WEIGHT / unitWeight,
            MAX_RATIO_TO_OTHER_CALLERS * otherCallsPerWeight);
    int level = 0;
    while (level < levels.length - 1 && ownCalls > allowedPerWeight * weights[level]) {
      level++;
    }
    return level;
  }
}
