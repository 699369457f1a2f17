package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A smooth weighted round-robin balancer. Picks are interleaved: with weights 1, 1 and 4, the third
 * endpoint is never picked more than a few times in a row.
 *
 * <p>Pick n selects the endpoint whose weight segment contains the fractional part of n/φ, where φ
 * is the golden ratio. This low-discrepancy sequence covers every part of the unit interval evenly
 * (Vera Sós, "On the distribution mod 1 of the sequence nα", 1958). A pick is lock-free and needs
 * one atomic increment, regardless of the weights.
 */
public final class WeightedRoundRobin implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "weighted-round-robin";

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return new WeightedRoundRobinPicker(candidates);
  }

  private static final class WeightedRoundRobinPicker implements Picker {

    // GOLDEN is 2^64/φ. UNIT scales the upper 53 bits of a position to the interval [0, 1).
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;
    private static final double UNIT = 0x1p-53;
    private static final int MAX_DRAWS = 8;

    private final CandidateEndpoints candidates;
    private final AtomicLong counter;

    WeightedRoundRobinPicker(CandidateEndpoints candidates) {
      this.candidates = candidates;
      // The counter starts at a random value so that callers that start simultaneously do not
      // rotate in lockstep.
      this.counter = new AtomicLong(candidates.nextLong());
    }

    @Override
    public Optional<Endpoint> pick(RoutedCall call) {
      // An ineligible endpoint is skipped by advancing the sequence, which spreads its traffic
      // across the other endpoints.
      for (int draws = MAX_DRAWS; draws > 0; draws--) {
        long position = counter.getAndIncrement() * GOLDEN;
        Endpoint next = candidates.get(candidates.indexAt((position >>> 11) * UNIT));
        if (candidates.isEligible(next, call)) {
          return next.picked();
        }
      }
      return Optional.empty();
    }
  }
}
