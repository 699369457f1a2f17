package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;

/**
 * A power-of-choices picker, which samples a few endpoints by weight and prefers the lowest score.
 * With n endpoints and n calls, the maximum load is {@code ln ln n / ln d + O(1)} for d choices,
 * compared with {@code ln n / ln ln n} for a single choice.
 *
 * <p>See Michael Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 2001.
 */
final class PowerOfChoicesPicker implements Picker {

  /** The scoring function for endpoints. A lower score is better. */
  @FunctionalInterface
  interface Score {

    /** Returns the score of the endpoint before it is multiplied by {@link #penalty}. */
    double of(Endpoint endpoint, RoutedCall call);

    /**
     * Returns the penalty factor by which the endpoint's score is multiplied, or 1 for no penalty.
     * A penalized endpoint does not count toward the number of endpoints to compare, so the picker
     * samples an additional endpoint.
     */
    default double penalty(Endpoint endpoint, RoutedCall call) {
      return 1;
    }

    /** Returns the final score of the endpoint, given its {@link #penalty}. */
    default double withPenalty(Endpoint endpoint, RoutedCall call, double penalty) {
      return of(endpoint, call) * penalty;
    }

    /** Returns the endpoint's {@linkplain Picker#localityCost locality cost}. */
    default double localityCost(Endpoint endpoint, RoutedCall call) {
      return withPenalty(endpoint, call, penalty(endpoint, call));
    }
  }

  // If a sampled endpoint is ineligible or penalized, another endpoint is sampled, up to this many
  // times per pick.
  private static final int EXTRA_DRAWS = 6;
  // For services with at most this many endpoints, scanning all endpoints is as cheap as drawing
  // more samples.
  private static final int FULL_SCAN_THRESHOLD = 16;

  // The endpoint with the lower score is always picked if the scores differ by at least this
  // amount. Smaller differences are mostly caused by stale utilization reports, so they only bias a
  // random choice. Without the randomness, an idle endpoint would receive no calls until its stale
  // report expired.
  private static final double DECISIVE_DIFFERENCE = 0.5;

  private final CandidateEndpoints candidates;
  private final int choices;
  private final Score score;

  PowerOfChoicesPicker(CandidateEndpoints candidates, int choices, Score score) {
    this.candidates = candidates;
    this.choices = Math.min(choices, candidates.size());
    this.score = score;
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    int best = -1;
    double bestScore = 0;
    int validChoices = 0;
    // Both indexes are drawn before either endpoint is scored, so that the CPU can overlap the two
    // cache misses.
    int first = candidates.randomIndex();
    int second = candidates.randomIndexExcept(first);
    for (int draw = 0; validChoices < choices && draw < choices + EXTRA_DRAWS; draw++) {
      int drawn = draw > 1 ? candidates.randomIndexExcept(best) : draw == 0 ? first : second;
      Endpoint endpoint = candidates.get(drawn);
      if (candidates.isEligible(endpoint, call)) {
        double penalty = score.penalty(endpoint, call);
        validChoices += penalty == 1 ? 1 : 0;
        double candidateScore = score.withPenalty(endpoint, call, penalty);
        if (best < 0 || prefers(candidateScore, bestScore)) {
          best = drawn;
          bestScore = candidateScore;
        }
      }
    }
    boolean needsFullScan = validChoices < choices && candidates.size() <= FULL_SCAN_THRESHOLD;
    return best < 0 || needsFullScan ? Optional.empty() : candidates.get(best).picked();
  }

  /**
   * Returns whether the candidate replaces the best endpoint found so far. It does if its score is
   * lower by 0.5 or more, and with a probability of twice its lead if the lead is smaller. Near
   * ties therefore go to the first sample, which is the only one drawn exactly by weight.
   */
  private boolean prefers(double candidateScore, double bestScore) {
    double lead = bestScore - candidateScore;
    return lead >= DECISIVE_DIFFERENCE
        || (lead > 0 && candidates.nextBoolean(lead / DECISIVE_DIFFERENCE));
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return score.withPenalty(endpoint, call, score.penalty(endpoint, call));
  }

  @Override
  public double localityCost(Endpoint endpoint, RoutedCall call) {
    return score.localityCost(endpoint, call);
  }
}
