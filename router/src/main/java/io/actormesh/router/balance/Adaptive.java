package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.TrackRecord;

/**
 * The default balancer, which compares two or more random endpoints and the winners of earlier
 * picks ({@link MemoryPicker}). It prefers the lowest score {@code (load + 1) * penalty}, where
 * {@link LoadForecaster} predicts the load. The penalty grows with an endpoint's latency and
 * failure rate; see {@link io.actormesh.router.TrackRecord}. Endpoints that are slower or fail more
 * often than the others receive fewer calls, but still receive occasional calls so that a recovery
 * is detected.
 *
 * <p>Unlike peak EWMA, this balancer ignores small latency differences between idle endpoints. Peak
 * EWMA compares raw latencies, so noise makes it favor one of several identical endpoints, and a
 * single pause makes it avoid an endpoint for a long time.
 *
 * <p>Latency is not penalized during {@link SlowStart}, so that the endpoint can warm up.
 */
public final class Adaptive implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "adaptive";

  // The baseline is the typical latency of the service's endpoints. Each reply moves it one step up
  // or down, toward the latency of the replying endpoint. The downward step is about three times as
  // large, so the baseline converges on the 25th percentile and stays low even if most endpoints
  // are slow.
  private static final double BASELINE_STEP_UP = 1.04;
  private static final double BASELINE_STEP_DOWN = 0.88;

  // The service is considered down when its average failure rate reaches OUTAGE_FAILURE_RATE, which
  // takes about 125 consecutive failures at this sample weight.
  private static final double FAILURE_SAMPLE_WEIGHT = 1 / 32.0;
  private static final double OUTAGE_FAILURE_RATE = 0.98;

  // A penalized endpoint whose slowdown factor has fallen to this value may have recovered.
  private static final double RECOVERED_SLOWDOWN_FACTOR = 1.3;

  // With more endpoints, the cache misses of the random samples use up the 300 ns that a pick may
  // take. Subsetting normally keeps the number of candidates far below this limit.
  private static final int MAX_ENDPOINTS_WITH_MEMORY = 1000;

  private final int choices;
  private final LoadForecaster forecaster = new LoadForecaster();
  private volatile double baselineNanos;
  private volatile double failureRate;
  private volatile long recoveredAtNanos = TrackRecord.NEVER;

  /**
   * Creates a balancer.
   *
   * @param choices the number of endpoints to compare for each pick, at least 2
   */
  public Adaptive(int choices) {
    this.choices = choices;
  }

  @Override
  public String scoreDescription() {
    return "(expected calls * slowdown + utilization + 1) * latency and failure penalty";
  }

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    AdaptiveScore score = new AdaptiveScore(candidates);
    Picker sampler = new PowerOfChoicesPicker(candidates, choices, score);
    return candidates.size() <= choices || candidates.size() > MAX_ENDPOINTS_WITH_MEMORY
        ? sampler
        : new MemoryPicker(candidates, sampler, score);
  }

  @Override
  public void onAttemptCompleted(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {
    switch (result) {
      case ANSWERED -> onReply(endpoint, latencyNanos, nowNanos);
      case OVERLOADED, FAILED, LOST -> {
        endpoint.trackRecord().failed(retryAfterNanos, nowNanos);
        double previous = failureRate;
        failureRate = previous + FAILURE_SAMPLE_WEIGHT * (1 - previous);
      }
      case UNKNOWN -> {}
    }
  }

  /**
   * Returns whether an endpoint is slow or has failed recently. Slow start does not excuse its
   * latency, and no failure rate is tolerated, because a preference would multiply the failures.
   */
  boolean isPenalized(Endpoint endpoint, long nowNanos) {
    return endpoint.trackRecord().failing() > 0
        || endpoint.trackRecord().handicap(baselineNanos, recoveredAtNanos, nowNanos) > 1;
  }

  private void onReply(Endpoint endpoint, long latencyNanos, long nowNanos) {
    double previous = failureRate;
    if (previous > 0) {
      // Failures during a service-wide outage are ignored after the recovery. Otherwise, the first
      // endpoint to reply would receive all calls until the penalties of the others decayed.
      recoveredAtNanos = previous >= OUTAGE_FAILURE_RATE ? nowNanos : recoveredAtNanos;
      failureRate = previous < FAILURE_SAMPLE_WEIGHT ? 0 : previous * (1 - FAILURE_SAMPLE_WEIGHT);
    }
    forecaster.onReply(endpoint, latencyNanos, nowNanos);
    double baseline = baselineNanos == 0 ? Math.max(1, latencyNanos) : baselineNanos;
    endpoint.trackRecord().answered(latencyNanos, baseline, nowNanos);
    // Calls to endpoints on this node do not update the baseline latency. They have no network
    // latency, so they would make all remote endpoints appear slow.
    if (!endpoint.info().local()) {
      baselineNanos =
          baseline
              * (endpoint.trackRecord().latencyNanos() > baseline
                  ? BASELINE_STEP_UP
                  : BASELINE_STEP_DOWN);
    }
  }

  private final class AdaptiveScore implements PowerOfChoicesPicker.Score {

    private final CandidateEndpoints candidates;

    AdaptiveScore(CandidateEndpoints candidates) {
      this.candidates = candidates;
    }

    @Override
    public double of(Endpoint endpoint, RoutedCall call) {
      long now = call.nowNanos();
      return forecaster.calls(endpoint, now) * LoadForecaster.slowdownFactor(endpoint, now)
          + endpoint.load().busy(now)
          + 1;
    }

    @Override
    public double withPenalty(Endpoint endpoint, RoutedCall call, double penalty) {
      // The forecast assumes an ordinary share of the traffic, which an endpoint in slow start or a
      // recovering endpoint does not receive. Only the reported load counts for such an endpoint,
      // so that it wins the calls that it needs to warm up or to show its recovery.
      boolean recovering =
          penalty > 1
              && LoadForecaster.slowdownFactor(endpoint, call.nowNanos())
                  <= RECOVERED_SLOWDOWN_FACTOR;
      return recovering || candidates.isInSlowStart(endpoint, call)
          ? (candidates.load(endpoint, call) + 1) * penalty
          : of(endpoint, call) * penalty;
    }

    @Override
    public double localityCost(Endpoint endpoint, RoutedCall call) {
      return (candidates.load(endpoint, call) + 1) * penalty(endpoint, call);
    }

    @Override
    public double penalty(Endpoint endpoint, RoutedCall call) {
      // An endpoint in slow start is not penalized for latency, only for failures. It is expected
      // to be slow while its JVM is cold, and reducing its traffic further would delay the warm-up.
      double baseline = candidates.isInSlowStart(endpoint, call) ? 0 : baselineNanos;
      return endpoint.trackRecord().handicap(baseline, recoveredAtNanos, call.nowNanos());
    }
  }
}
