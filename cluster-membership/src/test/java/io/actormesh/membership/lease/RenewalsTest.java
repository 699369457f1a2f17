package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseTerms.Promise;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the renewals of one node, with a check every 260 ms. */
class RenewalsTest {

  private static final LeaseTerms TERMS =
      LeaseTerms.of(Duration.ofSeconds(5), Duration.ofSeconds(7));
  private static final Majority MAJORITY =
      Majority.of(ConfigFactory.parseString("active-strategy = keep-majority"));

  private final Confirmations confirmations = new Confirmations(MAJORITY, TERMS, true);
  private final LeaseState state = new LeaseState(MAJORITY, TERMS, confirmations, 0);
  private final Renewals renewals = new Renewals(MAJORITY, TERMS, confirmations);
  private final Set<NodeId> silent = new HashSet<>();
  private long now;

  @ParameterizedTest
  @CsvSource({"3, 4", "10, 6", "50, 13"})
  void healthyMeshNeedsFewRequests(int size, int maxPerSecond) {
    MembershipView view = mesh(size);
    run(view, 5_000);
    assertThat(run(view, 20_000)).isLessThanOrEqualTo(20 * maxPerSecond);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "5, 2", "10, 4", "50, 8"})
  void leaseSurvivesTheSilenceOfTheWitnessAndItsNeighbors(int size, int failures) {
    MembershipView view = mesh(size);
    run(view, 5_000);
    IntStream.range(1, 1 + failures).forEach(node -> silent.add(id("" + (100 + node))));
    run(view, 20_000);
  }

  private static MembershipView mesh(int size) {
    return view(IntStream.range(100, 100 + size).mapToObj(Integer::toString).collect(joining(" ")));
  }

  /** Runs the checks, asserts that the lease is never lost, and returns the number of requests. */
  private int run(MembershipView view, long millis) {
    int requests = 0;
    for (long end = now + millis; now < end; now += 260) {
      Promise promise = TERMS.promise(renewals.roundTripMillis(), true);
      for (var request : renewals.due(view, promise, now).entrySet()) {
        requests++;
        if (!silent.contains(request.getKey())) {
          confirmations.add(request.getKey(), now, promise);
          renewals.onConfirmed(request.getKey(), request.getValue(), now, now + 2);
        }
      }
      assertThat(state.update(view, now, now)).isEqualTo(LeaseState.Status.HELD);
      assertThat(state.expiresAt(view, now)).as("expiry at %d ms", now).isGreaterThan(now);
    }
    return requests;
  }
}
