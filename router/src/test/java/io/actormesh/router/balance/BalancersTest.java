package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Tests the properties that all balancing algorithms share. */
class BalancersTest {

  @Property(tries = 300, seed = "1")
  void picksUsableUntriedEndpointIfAndOnlyIfOneExists(
      @ForAll("names") String algorithm,
      @ForAll @IntRange(min = 0, max = 7) int size,
      @ForAll long seed,
      @ForAll Set<@IntRange(min = 0, max = 6) Integer> unusable,
      @ForAll Set<@IntRange(min = 0, max = 6) Integer> tried) {
    List<Endpoint> endpoints = TestEndpoints.ready(size);
    unusable.stream()
        .filter(number -> number < size)
        .forEach(number -> endpoints.get(number).health().mark(Contact.LOST));
    RoutedCall call =
        TestEndpoints.call(0, 0, endpoint -> tried.contains(endpoint.id().instance()));
    List<Endpoint> eligible =
        endpoints.stream()
            .filter(endpoint -> endpoint.selectable() && !call.tried(endpoint))
            .toList();
    Picker picker = picker(algorithm, endpoints, seed);
    for (int i = 0; i < 20; i++) {
      var picked = picker.pick(call);
      assertThat(picked.isPresent()).isEqualTo(!eligible.isEmpty());
      picked.ifPresent(endpoint -> assertThat(eligible).contains(endpoint));
    }
  }

  @Property(seed = "1")
  void descriptionIncludesScoreOnlyForScoringAlgorithms(@ForAll("names") String algorithm) {
    ServiceBalancer balancer =
        new Balancers(new SplittableRandom(1))
            .create(BalanceSettings.DEFAULTS.withAlgorithm(algorithm));
    List<Endpoint> endpoints = TestEndpoints.ready(2);
    Picker picker = balancer.newPicker(new EndpointSet(1, endpoints));
    boolean hasScore = !Double.isNaN(picker.score(endpoints.get(0), RoutedCall.at(1)));
    assertThat(balancer.description())
        .startsWith("balancer " + algorithm + (hasScore ? ", score = " : ""))
        .matches(text -> text.contains(", score = ") == hasScore);
  }

  @Example
  void rejectsUnknownAlgorithmAndListsKnownAlgorithms() {
    assertThatThrownBy(
            () ->
                new Balancers(new SplittableRandom(1))
                    .create(BalanceSettings.DEFAULTS.withAlgorithm("fair")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("fair")
        .hasMessageContaining(RoundRobin.NAME);
  }

  @Provide
  Arbitrary<String> names() {
    return Arbitraries.of(Balancers.names());
  }

  private static Picker picker(String algorithm, List<Endpoint> endpoints, long seed) {
    return new Balancers(new SplittableRandom(seed))
        .create(BalanceSettings.DEFAULTS.withAlgorithm(algorithm))
        .newPicker(new EndpointSet(1, endpoints));
  }
}
