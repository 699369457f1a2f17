package io.actormesh.router.resilience;

import io.actormesh.router.AttemptTally;
import io.actormesh.router.Endpoint;
import io.actormesh.router.TrackRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the endpoint whose success rate or latency is much worse than that of the service's other
 * endpoints. There is no outlier if all endpoints perform equally badly.
 *
 * <ul>
 *   <li>Inputs: the recent attempts, successes and mean latency of each endpoint with at least 20
 *       attempts.
 *   <li>Success rate: an endpoint is an outlier if its rate is below {@code successShare *
 *       othersRate}. If at least 5 endpoints have 100 attempts each, a rate below {@code mean -
 *       max(1.9 * stddev, 0.05)} is also an outlier; Envoy and gRPC use the same factor. In both
 *       cases, the difference from the other endpoints must exceed 4 standard errors.
 *   <li>Latency: an endpoint is an outlier if its latency reaches {@code max(slowFrom, slowness *
 *       median)}. A newly started endpoint is skipped for 10 seconds after its first reply, because
 *       a JVM needs traffic to warm up.
 * </ul>
 *
 * <p>The constants were tuned with {@code OutlierDetectorTest}.
 */
final class OutlierComparison {

  /** The minimum number of recent attempts for an endpoint to be evaluated. */
  private static final int MIN_ATTEMPTS = 20;

  private static final int STDDEV_MIN_ENDPOINTS = 5;
  private static final int STDDEV_MIN_ATTEMPTS = 100;
  private static final double STDDEV_FACTOR = 1.9;

  /**
   * The number of standard errors by which an endpoint's success rate must be below that of the
   * other endpoints for the difference to be statistically significant.
   */
  private static final double MIN_STANDARD_ERRORS = 4;

  /**
   * The minimum difference between the mean success rate and an endpoint's success rate for an
   * ejection based on the standard deviation.
   */
  private static final double MIN_SUCCESS_RATE_GAP = 0.05;

  /**
   * The warm-up period after a new endpoint's first reply, during which its latency is not
   * evaluated.
   */
  private static final long WARMUP_NANOS = 10_000_000_000L;

  /** An outlier, with the cause and a human-readable reason. */
  record Outlier(Endpoint endpoint, EjectionCause cause, String reason) {}

  private final List<Endpoint> endpoints;
  private final AttemptTally[] tallies;
  private final EjectionSettings settings;
  private final long nowNanos;
  // This array holds the mean latency of each endpoint that has warmed up and sent at least
  // MIN_ATTEMPTS recent replies, in ascending order.
  private final double[] latencies;
  private double totalAttempts;
  private double totalReplies;
  private boolean anyEndpointReplying;

  /** Creates a comparison of the given endpoints, all of which must accept new calls. */
  OutlierComparison(List<Endpoint> endpoints, EjectionSettings settings, long nowNanos) {
    this.endpoints = endpoints;
    this.settings = settings;
    this.nowNanos = nowNanos;
    this.tallies = new AttemptTally[endpoints.size()];
    double[] samples = new double[tallies.length];
    int sampleCount = 0;
    for (int i = 0; i < tallies.length; i++) {
      AttemptTally tally = endpoints.get(i).ejection().tally();
      tallies[i] = tally;
      totalAttempts += tally.attempts();
      totalReplies += tally.answered();
      anyEndpointReplying |= tally.answersNow();
      if (hasComparableLatency(endpoints.get(i))) {
        samples[sampleCount++] = tally.latencyNanos();
      }
    }
    this.latencies = Arrays.copyOf(samples, sampleCount);
    Arrays.sort(latencies);
  }

  /**
   * Returns the worst outlier, if any. Success rate outliers take precedence over latency outliers.
   */
  Optional<Outlier> worst() {
    return successRateOutlier().or(this::latencyOutlier);
  }

  /**
   * Returns the latency threshold for probe calls to ejected endpoints. A probe call that takes at
   * least this long counts as a failure.
   */
  long slowThresholdNanos() {
    return latencies.length == 0
        ? Long.MAX_VALUE
        : latencyThreshold(latencies[latencies.length / 2]);
  }

  private Optional<Outlier> successRateOutlier() {
    double stddevThreshold = stddevThreshold();
    int worst = -1;
    double maxShortfall = 0;
    for (int i = 0; i < tallies.length; i++) {
      double shortfall = shortfall(tallies[i], stddevThreshold);
      if (shortfall > maxShortfall) {
        maxShortfall = shortfall;
        worst = i;
      }
    }
    return worst < 0
        ? Optional.empty()
        : Optional.of(
            new Outlier(
                endpoints.get(worst),
                EjectionCause.SUCCESS_RATE,
                describeSuccessRate(tallies[worst])));
  }

  /**
   * Returns how far the endpoint's success rate is below the ejection threshold. The result is zero
   * or negative if the endpoint is not an outlier.
   */
  private double shortfall(AttemptTally tally, double stddevThreshold) {
    double othersAttempts = totalAttempts - tally.attempts();
    // If an endpoint has not replied for two consecutive intervals (about 1 second) while another
    // endpoint is replying, its success rate is treated as 0.
    boolean silent = anyEndpointReplying && tally.silentTurns() > 1;
    double attempts = silent ? tally.silentAttempts() : tally.attempts();
    if (attempts < MIN_ATTEMPTS || othersAttempts < MIN_ATTEMPTS) {
      return 0;
    }
    double successRate = silent ? 0 : tally.answered() / attempts;
    double othersRate = (totalReplies - tally.answered()) / othersAttempts;
    double margin =
        MIN_STANDARD_ERRORS * Math.sqrt(Math.max(0, othersRate * (1 - othersRate)) / attempts);
    double relativeThreshold = settings.successShare() * othersRate;
    double limit =
        attempts < STDDEV_MIN_ATTEMPTS
            ? relativeThreshold
            : Math.max(relativeThreshold, stddevThreshold);
    return Math.min(limit, othersRate - margin) - successRate;
  }

  /**
   * Returns the success rate threshold derived from the mean and standard deviation, or 0 if too
   * few endpoints have enough attempts.
   */
  private double stddevThreshold() {
    int count = 0;
    double sum = 0;
    double squares = 0;
    for (AttemptTally tally : tallies) {
      if (tally.attempts() >= STDDEV_MIN_ATTEMPTS) {
        double successRate = tally.answered() / tally.attempts();
        count++;
        sum += successRate;
        squares += successRate * successRate;
      }
    }
    if (count < STDDEV_MIN_ENDPOINTS || settings.successShare() == 0) {
      return 0;
    }
    double mean = sum / count;
    double variance = Math.max(0, squares / count - mean * mean);
    return mean - Math.max(STDDEV_FACTOR * Math.sqrt(variance), MIN_SUCCESS_RATE_GAP);
  }

  private Optional<Outlier> latencyOutlier() {
    if (latencies.length < 2) {
      return Optional.empty();
    }
    double maxLatency = latencies[latencies.length - 1];
    double median = latencies[(latencies.length - 1) / 2];
    for (int i = 0; i < tallies.length && maxLatency >= latencyThreshold(median); i++) {
      if (hasComparableLatency(endpoints.get(i)) && tallies[i].latencyNanos() == maxLatency) {
        String reason =
            String.format(
                Locale.ROOT,
                "latency %.0f ms, other endpoints %.0f ms",
                maxLatency / 1e6,
                median / 1e6);
        return Optional.of(new Outlier(endpoints.get(i), EjectionCause.LATENCY, reason));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the endpoint has warmed up and has sent enough replies for its latency to be
   * compared with that of other endpoints. A local call has no network, codec or handoff between
   * processes, so its latency is never comparable.
   */
  private boolean hasComparableLatency(Endpoint endpoint) {
    AttemptTally tally = endpoint.ejection().tally();
    boolean warm =
        endpoint.trackRecord().readyNanos() == TrackRecord.WARM
            || tally.answersSince(WARMUP_NANOS, nowNanos);
    return warm && !endpoint.info().local() && tally.answered() >= MIN_ATTEMPTS;
  }

  private long latencyThreshold(double medianNanos) {
    return Math.max(settings.slowFrom().toNanos(), (long) (settings.slowness() * medianNanos));
  }

  private String describeSuccessRate(AttemptTally tally) {
    double othersRate = (totalReplies - tally.answered()) / (totalAttempts - tally.attempts());
    double successRate = tally.silentTurns() > 1 ? 0 : tally.answered() / tally.attempts();
    return String.format(
        Locale.ROOT,
        "success rate %.0f%%, other endpoints %.0f%%",
        successRate * 100,
        othersRate * 100);
  }
}
