package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.LoadForecast;

/**
 * The averages of a service from which, together with each endpoint's {@link LoadForecast}, the
 * default balancer predicts the load of an endpoint. Thread-safe and allocation-free. The constants
 * were tuned with {@code benchmarks/run tail balancing}.
 */
final class LoadForecaster {

  private static final int CALLS_WINDOW_SAMPLES = 32;
  private static final int LATENCY_WINDOW_SAMPLES = 128;

  // This time is added to both latencies of a slowdown, so that the differences in network latency
  // between endpoints have little effect on fast calls.
  private static final double NETWORK_ALLOWANCE_NANOS = 1e6;
  private static final double MAX_SLOWDOWN = 3;

  private volatile double otherCallsPerWeight;
  private volatile double meanLatencyNanos;
  // The first samples are averaged with equal weights, so that the initial zero has no effect.
  private volatile int latencySamples;

  /** Records a reply, after its load report has been recorded in the endpoint. */
  void onReply(Endpoint endpoint, long latencyNanos, long nowNanos) {
    LoadForecast forecast = endpoint.load().forecast();
    double averageCalls = otherCallsPerWeight;
    double reportedCalls = forecast.reportedOtherCalls() / weight(endpoint);
    // The comparison avoids a write to shared memory while the endpoints have no other callers.
    if (Math.abs(reportedCalls - averageCalls) > 1e-3) {
      otherCallsPerWeight = averageCalls + (reportedCalls - averageCalls) / CALLS_WINDOW_SAMPLES;
    }
    double mean = meanLatencyNanos;
    // Local calls have no network latency, so they would make all remote endpoints appear slow.
    if (!endpoint.info().local()) {
      int samples = latencySamples;
      if (samples < LATENCY_WINDOW_SAMPLES) {
        latencySamples = ++samples;
      }
      mean += (latencyNanos - mean) / samples;
      meanLatencyNanos = mean;
    }
    double slowdown =
        mean == 0 ? 1 : (latencyNanos + NETWORK_ALLOWANCE_NANOS) / (mean + NETWORK_ALLOWANCE_NANOS);
    forecast.recordReply(averageCalls * weight(endpoint), slowdown, mean, nowNanos);
  }

  /** Returns the expected number of outstanding calls from all nodes, per unit of weight. */
  double calls(Endpoint endpoint, long nowNanos) {
    double weight = weight(endpoint);
    LoadForecast forecast = endpoint.load().forecast();
    double others = forecast.otherCalls(otherCallsPerWeight * weight, meanLatencyNanos, nowNanos);
    return (endpoint.inFlight() + others) / weight;
  }

  /**
   * Returns the factor, from 1 to 27, by which an endpoint's calls count more because it is slower
   * than the mean. Equal call counts would overload an endpoint with less capacity. The slowdown is
   * cubed so that a small rise in latency is enough to move the excess calls elsewhere. Endpoints
   * that are faster than the mean get no bonus, because all callers would converge on them.
   */
  static double slowdownFactor(Endpoint endpoint, long nowNanos) {
    double slowdown = endpoint.load().forecast().slowdown(nowNanos);
    slowdown = slowdown < MAX_SLOWDOWN ? slowdown : MAX_SLOWDOWN;
    return slowdown <= 1 ? 1 : slowdown * slowdown * slowdown;
  }

  private static double weight(Endpoint endpoint) {
    return Math.max(1, endpoint.weight());
  }
}
