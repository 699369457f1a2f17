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

class WeightedRandomTest {

  private static final int DRAWS = 20_000;

  @Property(tries = 50, seed = "1")
  void pickFrequencyIsProportionalToWeight(
      @ForAll @Size(min = 1, max = 40) List<@IntRange(min = 1, max = 1000) Integer> weights,
      @ForAll long seed) {
    List<Endpoint> endpoints =
        IntStream.range(0, weights.size())
            .mapToObj(number -> TestEndpoints.endpoint(number, "", weights.get(number)))
            .toList();
    Picker picker = new WeightedRandom().newPicker(TestEndpoints.candidates(endpoints, seed));
    int[] picks = new int[weights.size()];
    for (int i = 0; i < DRAWS; i++) {
      picks[picker.pick(RoutedCall.at(0)).orElseThrow().id().instance()]++;
    }
    double total = weights.stream().mapToInt(Integer::intValue).sum();
    for (int i = 0; i < picks.length; i++) {
      double share = weights.get(i) / total;
      double deviation = Math.sqrt(DRAWS * share * (1 - share));
      // The tolerance is six standard deviations, plus a few draws for shares that are too small
      // for the normal approximation.
      assertThat((double) picks[i])
          .isBetween(DRAWS * share - 6 * deviation - 1, DRAWS * share + 6 * deviation + 6);
    }
  }
}
