package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A picker that scans all endpoints if the balancing algorithm finds no endpoint. It picks the
 * endpoint with the lowest score from the first of these categories that is not empty:
 *
 * <ol>
 *   <li>endpoints that accept new calls
 *   <li>endpoints that were skipped because of slow start
 *   <li>draining or zero-weight endpoints
 *   <li>ejected endpoints and endpoints on an unresponsive node
 * </ol>
 */
final class FallbackPicker implements Picker {

  private static final int INELIGIBLE = 4;

  private final Picker algorithm;
  private final CandidateEndpoints candidates;

  FallbackPicker(Picker algorithm, CandidateEndpoints candidates) {
    this.algorithm = algorithm;
    this.candidates = candidates;
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    Optional<Endpoint> picked = algorithm.pick(call);
    return picked.isPresent() ? picked : scan(call);
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return algorithm.score(endpoint, call);
  }

  @Override
  public double localityCost(Endpoint endpoint, RoutedCall call) {
    return algorithm.localityCost(endpoint, call);
  }

  private Optional<Endpoint> scan(RoutedCall call) {
    // The scan starts at a random index so that callers do not all pick the first of several equal
    // endpoints.
    int start = candidates.uniformRandomIndex();
    Endpoint best = null;
    int bestRank = INELIGIBLE;
    double bestScore = 0;
    for (int i = 0; i < candidates.size(); i++) {
      Endpoint candidate = candidates.get((start + i) % candidates.size());
      int rank = rank(candidate, call);
      if (rank < INELIGIBLE && rank <= bestRank) {
        double candidateScore = scoreOrLoad(candidate, call);
        if (rank < bestRank || candidateScore < bestScore) {
          best = candidate;
          bestRank = rank;
          bestScore = candidateScore;
        }
      }
    }
    return toOptional(best);
  }

  private int rank(Endpoint endpoint, RoutedCall call) {
    if (call.tried(endpoint)) {
      return INELIGIBLE;
    }
    if (endpoint.selectable()) {
      return candidates.isEligible(endpoint, call) ? 0 : 1;
    }
    if (endpoint.lastResort()) {
      return 2;
    }
    return endpoint.usable() || endpoint.silent() ? 3 : INELIGIBLE;
  }

  private double scoreOrLoad(Endpoint endpoint, RoutedCall call) {
    double score = algorithm.score(endpoint, call);
    return Double.isNaN(score) ? candidates.load(endpoint, call) : score;
  }

  private static Optional<Endpoint> toOptional(@Nullable Endpoint best) {
    return best == null ? Optional.empty() : best.picked();
  }
}
