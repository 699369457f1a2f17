package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.CallerRing;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the properties of subsets with random numbers of hosts and callers. */
class SubsetRingTest {

  private static final int SIZE = 12;

  static LongStream seeds() {
    return LongStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyHostHasEquallyManyCallersAndALoadProportionalToItsWeight(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Endpoint> hosts = hosts(random, 1 + (int) (seed % 3) * 2);
    int callers = random.nextInt(1, 150);
    Map<Endpoint, Integer> callerCounts = new HashMap<>();
    Map<Endpoint, Double> loads = new HashMap<>();
    for (int caller = 0; caller < callers; caller++) {
      List<Endpoint> subset = subsets(hosts, caller, callers).get(0).endpoints();
      assertThat(subset.size()).isGreaterThanOrEqualTo(SIZE);
      for (Endpoint host : subset) {
        callerCounts.merge(host, 1, Integer::sum);
        loads.merge(host, weight(hosts) / weight(subset) / callers, Double::sum);
      }
    }

    assertThat(callerCounts).hasSameSizeAs(hosts);
    assertThat(Set.copyOf(callerCounts.values())).hasSize(1);
    assertThat(Collections.min(callerCounts.values())).isGreaterThanOrEqualTo(Math.min(2, callers));
    assertThat(loads.values()).allSatisfy(load -> assertThat(load).isBetween(0.92, 1.09));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void subsetsAreBoundedAndNested(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Endpoint> hosts = hosts(random, 1);
    int callers = random.nextInt(1, 150);

    List<EndpointSet> subsets = subsets(hosts, random.nextInt(callers), callers);

    assertThat(subsets.get(0).endpoints().size())
        .isLessThanOrEqualTo(
            Math.max(SIZE + hosts.size() / callers, 2 * hosts.size() / callers) + 1);
    for (int level = 1; level < subsets.size(); level++) {
      assertThat(subsets.get(level).endpoints()).containsAll(subsets.get(level - 1).endpoints());
    }
    assertThat(subsets.get(subsets.size() - 1).endpoints()).isEqualTo(hosts);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void hostThatJoinsOrLeavesChangesFewConnections(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Endpoint> hosts = hosts(random, 1);
    List<Endpoint> fewer = new ArrayList<>(hosts);
    fewer.remove(random.nextInt(hosts.size()));
    int callers = random.nextInt(hosts.size(), 2 * hosts.size());

    for (int caller = 0; caller < callers; caller++) {
      assertFewChanges(subsets(hosts, caller, callers), subsets(fewer, caller, callers));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void callerThatJoinsOrLeavesChangesFewConnections(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Endpoint> hosts = hosts(random, 1);
    int callers = random.nextInt(hosts.size(), 2 * hosts.size());
    int joined = random.nextInt(callers + 1);

    for (int caller = 0; caller < callers; caller++) {
      assertFewChanges(
          subsets(hosts, caller, callers),
          subsets(hosts, caller < joined ? caller : caller + 1, callers + 1));
    }
  }

  private static void assertFewChanges(List<EndpointSet> before, List<EndpointSet> after) {
    assertThat(added(before.get(0), after.get(0))).hasSizeLessThanOrEqualTo(2);
    assertThat(added(after.get(0), before.get(0))).hasSizeLessThanOrEqualTo(2);
  }

  private static Set<Endpoint> added(EndpointSet before, EndpointSet after) {
    Set<Endpoint> added = new HashSet<>(after.endpoints());
    before.endpoints().forEach(added::remove);
    return added;
  }

  private static List<Endpoint> hosts(SplittableRandom random, int maxWeight) {
    return IntStream.range(0, random.nextInt(26, 120))
        .mapToObj(number -> TestEndpoints.endpoint(number, "", 1 + random.nextInt(maxWeight)))
        .toList();
  }

  private static List<EndpointSet> subsets(List<Endpoint> hosts, int caller, int callers) {
    return new SubsetRing(new EndpointSet(1, hosts))
        .subsets(new CallerRing(Collections.nCopies(callers, Map.of()), caller), SIZE);
  }

  private static double weight(List<Endpoint> endpoints) {
    return endpoints.stream().mapToInt(Endpoint::weight).sum();
  }
}
