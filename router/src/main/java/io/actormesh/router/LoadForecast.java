package io.actormesh.router;

import org.jetbrains.annotations.ApiStatus;

/**
 * A prediction of an endpoint's current load and speed from its latest replies, for the default
 * balancer. As the replies age, both predictions return to the service's average. If they returned
 * to zero, the endpoints that the caller has been avoiding would appear to be the best ones.
 *
 * <p>Thread-safe and allocation-free. One of two concurrent samples may be lost, which has a
 * negligible effect on the predictions.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class LoadForecast {

  private static final int NO_REPORT = -1;

  // The moving averages cover about 12 replies. Without further replies they fade out within 200
  // mean latencies, but at least 1 and at most 10 seconds, so that an avoided endpoint is retried.
  private static final double SAMPLE_WEIGHT = 1 / 12.0;
  private static final double TTL_LATENCIES = 200;
  private static final double MIN_TTL_NANOS = 1e9;
  private static final double MAX_TTL_NANOS = 10e9;
  // Samples are capped so that one pause or one expensive call has only a small effect.
  private static final double MAX_SLOWDOWN_SAMPLE = 4;

  private volatile int reportedCalls = NO_REPORT;
  private volatile long reportNanos;
  private volatile float slowdown = 1;
  // The average number of calls by which this endpoint's reports exceed the service's average.
  private volatile float excessCalls;
  private volatile long averagesNanos;
  private volatile float fadePerNano;

  void recordOtherCalls(int calls, long nowNanos) {
    reportNanos = nowNanos;
    reportedCalls = calls;
  }

  /** Returns the number of calls from other nodes in the latest report, or 0 if there is none. */
  public int reportedOtherCalls() {
    return Math.max(0, reportedCalls);
  }

  /**
   * Updates the moving averages after a reply.
   *
   * @param serviceCalls the service's average number of calls from other nodes per endpoint
   * @param slowdownSample the latency of the reply, as a multiple of the service's mean latency
   */
  public void recordReply(
      double serviceCalls, double slowdownSample, double meanLatencyNanos, long nowNanos) {
    double retained = freshness(nowNanos) * (1 - SAMPLE_WEIGHT);
    double capped = Math.min(MAX_SLOWDOWN_SAMPLE, slowdownSample);
    slowdown = (float) (1 + retained * (slowdown - 1) + SAMPLE_WEIGHT * (capped - 1));
    excessCalls =
        (float) (retained * excessCalls + SAMPLE_WEIGHT * (reportedOtherCalls() - serviceCalls));
    double ttl = Math.max(MIN_TTL_NANOS, Math.min(MAX_TTL_NANOS, TTL_LATENCIES * meanLatencyNanos));
    fadePerNano = (float) (1 / ttl);
    averagesNanos = nowNanos;
  }

  /**
   * Returns the expected number of calls from other nodes, which is between the latest report and
   * the endpoint's average. The weight of the report falls to 40% in half the mean latency, because
   * the reported calls complete and others replace them. A report above the service's average stays
   * valid proportionally longer, because its queue takes longer to drain.
   *
   * @param serviceCalls the service's average number of calls from other nodes per endpoint
   * @param meanLatencyNanos the mean latency of the service
   */
  public double otherCalls(double serviceCalls, double meanLatencyNanos, long nowNanos) {
    int reported = reportedCalls;
    if (reported == NO_REPORT) {
      return serviceCalls;
    }
    // A pick scores up to nine endpoints, so this code avoids Math.max on doubles and exp. The
    // weight is 1 / (1 + x + x^2 / 2) for x = age / lifetime, rearranged to need only one division.
    double average = serviceCalls + excessCalls * freshness(nowNanos);
    average = average > 0 ? average : 0;
    double backlog = reported > serviceCalls ? reported : serviceCalls;
    double lifetime = 1 + meanLatencyNanos / 2 * (backlog + 1);
    double age = Math.max(0, nowNanos - reportNanos) * (serviceCalls + 1);
    double weight = lifetime * lifetime / (lifetime * (lifetime + age) + age * age / 2);
    return average + (reported - average) * weight;
  }

  /** Returns the endpoint's recent latency as a multiple of the service's mean latency. */
  public double slowdown(long nowNanos) {
    return 1 + (slowdown - 1) * freshness(nowNanos);
  }

  private double freshness(long nowNanos) {
    long age = Math.max(0, nowNanos - averagesNanos);
    double freshness = 1 - age * (double) fadePerNano;
    return freshness > 0 ? freshness : 0;
  }
}
