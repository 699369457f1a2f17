package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;

/**
 * The measured capacity and load of the endpoints in one locality, such as a zone. Measurements are
 * not synchronized, because two threads rarely measure at the same time and the next measurement
 * corrects any inconsistent result.
 */
final class LocalityLoad {

  // For localities with more endpoints than this, the weight and the cost are extrapolated from a
  // sample.
  private static final int MAX_SAMPLE_SIZE = 256;

  private final CandidateEndpoints candidates;
  private final Picker algorithm;
  private double weight;
  private double cost = 1;
  private boolean hasLoadData;

  LocalityLoad(CandidateEndpoints candidates, Picker algorithm) {
    this.candidates = candidates;
    this.algorithm = algorithm;
  }

  /** Samples the locality's endpoints and updates {@link #weight()} and {@link #cost()}. */
  void measure(long nowNanos) {
    RoutedCall placeholderCall = RoutedCall.at(nowNanos);
    int sampleSize = Math.min(MAX_SAMPLE_SIZE, candidates.size());
    int index = sampleSize == candidates.size() ? 0 : candidates.uniformRandomIndex();
    double selectableWeight = 0;
    double measuredWeight = 0;
    double capacity = 0;
    for (int i = 0; i < sampleSize; i++) {
      Endpoint endpoint = candidates.get(index);
      if (endpoint.selectable()) {
        selectableWeight += candidates.weight(index);
        if (endpoint.load().known(nowNanos)) {
          measuredWeight += candidates.weight(index);
          capacity += candidates.weight(index) / cost(endpoint, placeholderCall);
        }
      }
      index = (index + 1) % candidates.size();
    }
    weight = selectableWeight * candidates.size() / sampleSize;
    hasLoadData = measuredWeight > 0;
    cost = hasLoadData ? measuredWeight / capacity : 1;
  }

  /**
   * Returns the balancer's locality cost for the endpoint, or its load plus 1 if the balancer does
   * not score endpoints.
   */
  private double cost(Endpoint endpoint, RoutedCall placeholderCall) {
    double estimate = algorithm.localityCost(endpoint, placeholderCall);
    return Double.isNaN(estimate) ? candidates.load(endpoint, placeholderCall) + 1 : estimate;
  }

  /** Returns the total weight of the locality's endpoints that accept new calls. */
  double weight() {
    return weight;
  }

  /**
   * Returns the cost of sending one more call to this locality. This is the weighted harmonic mean
   * of the {@linkplain Picker#localityCost costs} of the endpoints that have current load data. The
   * harmonic mean is dominated by the lightly loaded endpoints, which the balancer prefers.
   */
  double cost() {
    return cost;
  }

  /** Returns whether at least one endpoint has current load data. */
  boolean hasLoadData() {
    return hasLoadData;
  }
}
