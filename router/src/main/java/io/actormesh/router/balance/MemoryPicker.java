package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.PowerOfChoicesPicker.Score;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A picker that compares the winner of a random sample with up to six endpoints that won earlier
 * picks. Those endpoints have replied recently, so their load reports are fresh even if the service
 * has hundreds of endpoints. They serve the purpose of Prequal's probes without extra messages.
 *
 * <p>See Michael Mitzenmacher, Balaji Prabhakar and Devavrat Shah, "Load Balancing with Memory",
 * 2002.
 */
final class MemoryPicker implements Picker {

  private static final int CAPACITY = 6;

  // A remembered endpoint wins only if its score is lower by more than this amount. Otherwise, the
  // random sample decides, so that light traffic reaches all endpoints in proportion to their
  // weights.
  private static final double MIN_LEAD = 0.5;
  private static final double MIN_SCORE = 1;

  // An idle sample replaces a remembered endpoint in 6 of 32 picks, which limits shared writes.
  private static final int ROTATION_MASK = 31;

  private final CandidateEndpoints candidates;
  private final Picker sampler;
  private final Score estimate;
  // Access is not synchronized. Endpoints are safely published by their final fields, and a lost or
  // duplicate entry only wastes one comparison.
  private final @Nullable Endpoint[] remembered;

  /**
   * Creates a picker.
   *
   * @param sampler a picker that samples the candidates and whose scores are at least 1
   * @param estimate the score without penalties, which is cheaper to compute
   */
  MemoryPicker(CandidateEndpoints candidates, Picker sampler, Score estimate) {
    this.estimate = estimate;
    this.candidates = candidates;
    this.sampler = sampler;
    this.remembered = new Endpoint[Math.min(CAPACITY, candidates.size())];
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    Optional<Endpoint> sampled = sampler.pick(call);
    // An endpoint in slow start is neither compared nor remembered, so that it receives exactly the
    // share that the sampler gives it.
    if (sampled.isEmpty() || candidates.isInSlowStart(sampled.get(), call)) {
      return sampled;
    }
    double scoreToBeat = score(sampled.get(), call) - MIN_LEAD;
    if (scoreToBeat > MIN_SCORE) {
      return compareWithRemembered(sampled.get(), scoreToBeat, call).picked();
    }
    // No endpoint can beat an idle one. It still enters the memory occasionally, or the same few
    // endpoints would receive all calls whose sample is busy.
    int index = (int) candidates.nextLong() & ROTATION_MASK;
    if (index < remembered.length) {
      remembered[index] = sampled.get();
    }
    return sampled;
  }

  /** Returns the best endpoint. If that is the sampled one, it replaces the worst in the memory. */
  private Endpoint compareWithRemembered(Endpoint sampled, double scoreToBeat, RoutedCall call) {
    Endpoint best = sampled;
    double bestScore = scoreToBeat;
    int worstIndex = 0;
    double worstScore = 0;
    boolean alreadyRemembered = false;
    for (int i = 0; i < remembered.length; i++) {
      Endpoint endpoint = remembered[i];
      double score = Double.POSITIVE_INFINITY;
      if (endpoint == sampled) {
        alreadyRemembered = true;
      } else if (endpoint != null && candidates.accepts(endpoint, call)) {
        score = estimate.of(endpoint, call);
        if (score < bestScore && estimate.penalty(endpoint, call) > 1) {
          score = score(endpoint, call);
        }
        if (score < bestScore) {
          best = endpoint;
          bestScore = score;
        }
      }
      if (score > worstScore) {
        worstIndex = i;
        worstScore = score;
      }
    }
    if (best == sampled && !alreadyRemembered) {
      remembered[worstIndex] = sampled;
    }
    return best;
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return sampler.score(endpoint, call);
  }

  @Override
  public double localityCost(Endpoint endpoint, RoutedCall call) {
    return sampler.localityCost(endpoint, call);
  }
}
