package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A round-robin balancer that ignores weight and load. */
public final class RoundRobin implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "round-robin";

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return new RoundRobinPicker(candidates);
  }

  private static final class RoundRobinPicker implements Picker {

    private static final int MAX_DRAWS = 8;

    private final CandidateEndpoints candidates;
    private final AtomicInteger counter;

    RoundRobinPicker(CandidateEndpoints candidates) {
      this.candidates = candidates;
      // The counter starts at a random value so that callers that start simultaneously do not
      // rotate in lockstep.
      this.counter = new AtomicInteger((int) candidates.nextLong());
    }

    @Override
    public Optional<Endpoint> pick(RoutedCall call) {
      int index = Integer.remainderUnsigned(counter.getAndIncrement(), candidates.size());
      Endpoint next = candidates.get(index);
      // If the next endpoint is ineligible, a random endpoint is picked instead. Otherwise, the
      // following endpoint in the list would receive twice its share of the calls.
      for (int draws = MAX_DRAWS; draws > 0 && !candidates.isEligible(next, call); draws--) {
        next = candidates.get(candidates.uniformRandomIndex());
      }
      return candidates.isEligible(next, call) ? next.picked() : Optional.empty();
    }
  }
}
