package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;

/** A weighted random balancer that ignores load. */
public final class WeightedRandom implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "random";

  private static final int MAX_DRAWS = 8;

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return call -> pick(candidates, call);
  }

  private static Optional<Endpoint> pick(CandidateEndpoints candidates, RoutedCall call) {
    for (int draws = MAX_DRAWS; draws > 0; draws--) {
      Endpoint drawn = candidates.get(candidates.randomIndex());
      if (candidates.isEligible(drawn, call)) {
        return drawn.picked();
      }
    }
    return Optional.empty();
  }
}
