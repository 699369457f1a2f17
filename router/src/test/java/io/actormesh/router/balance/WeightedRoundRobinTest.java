package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class WeightedRoundRobinTest {

  private static final RoutedCall CALL = RoutedCall.at(0);

  @Property(tries = 100, seed = "1")
  void pickCountsStayProportionalToWeightsAfterEveryPick(
      @ForAll @Size(min = 1, max = 40) List<@IntRange(min = 1, max = 1000) Integer> weights,
      @ForAll long seed) {
    List<Endpoint> endpoints =
        IntStream.range(0, weights.size())
            .mapToObj(number -> TestEndpoints.endpoint(number, "", weights.get(number)))
            .toList();
    Picker picker = new WeightedRoundRobin().newPicker(TestEndpoints.candidates(endpoints, seed));
    double total = weights.stream().mapToInt(Integer::intValue).sum();
    int[] turns = new int[weights.size()];
    for (int picks = 1; picks <= 5_000; picks++) {
      turns[picker.pick(CALL).orElseThrow().id().instance()]++;
      for (int i = 0; i < turns.length; i++) {
        // After n picks, an endpoint's count deviates from its exact share by only about 0.3 ln n,
        // because the picks follow the golden ratio sequence. Random picks would deviate by up to
        // 100 here.
        assertThat(turns[i] - picks * weights.get(i) / total).isBetween(-6.0, 6.0);
      }
    }
  }
}
