package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MICRO;
import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.actormesh.router.CallerLocality;
import io.actormesh.router.CallerRing;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.test.OptimizingJvm;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests subsetting in virtual time. A server of weight 1 can process 800 calls per second. */
@Tag("full")
@OptimizingJvm
class SubsettingTest {

  private static final int SERVERS = 60;
  private static final double CAPACITY = SERVERS * 800;

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"least-request", "peak-ewma"})
  void equalCallersEachUseTwelveServers(String algorithm) {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS.withAlgorithm(algorithm));
    List<VirtualCaller> callers = start(mesh, 60, 0.4 * CAPACITY);

    double[] shares = measure(mesh, callers, 12, 2);

    assertThat(meanCalledServers(callers)).isBetween(11.0, 14.0);
    assertThat(peakToMean(shares)).isLessThan(algorithm.equals("peak-ewma") ? 1.5 : 1.15);
  }

  @Test
  void equalAdaptiveCallersEachUseTwelveServers() {
    equalCallersEachUseTwelveServers("adaptive");
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 25, 200})
  void lightLoadIsEvenWithAnyNumberOfCallers(int count) {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS);
    List<VirtualCaller> callers = start(mesh, count, 0.03 * CAPACITY);

    double[] shares = measure(mesh, callers, 1, 40);

    assertThat(peakToMean(shares)).isLessThan(1.2);
    assertThat(Arrays.stream(shares).min().orElseThrow() * SERVERS / 100).isGreaterThan(0.8);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(doubles = {0.5, 0.7, 0.9})
  void tailLatencyIsCloseToThatWithoutSubsets(double load) {
    VirtualMesh with = mesh(BalanceSettings.DEFAULTS);
    VirtualMesh without = mesh(BalanceSettings.DEFAULTS.withSubsetSize(0));
    measure(with, start(with, 60, load * CAPACITY), 1, 2);
    measure(without, start(without, 60, load * CAPACITY), 1, 2);

    assertThat(p99(with)).isLessThan(1.1 * p99(without));
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {2, 30, 100, 400})
  void batchingKeepsLoadEvenAndAddsLittleQueueing(int serviceMicros) {
    double[] p99 = new double[2];
    for (int i = 0; i < 2; i++) {
      BalanceSettings settings = BalanceSettings.DEFAULTS.withSubsetSize(12 * i);
      VirtualMesh mesh = VirtualMesh.withSlots(settings, 1, Collections.nCopies(SERVERS, 1));
      IntStream.range(0, SERVERS)
          .forEach(n -> mesh.server(n).withMeanLatency((double) serviceMicros * MICRO));
      assertThat(peakToMean(measure(mesh, start(mesh, 1, 100_000), 1, 2))).isLessThan(1.3);
      p99[i] = p99(mesh);
    }

    assertThat(p99[1] - p99[0]).isLessThan(MILLI);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void hotCallersAmongIdlePeersOverloadNoServer(int hot) {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS);
    List<VirtualCaller> callers =
        IntStream.range(0, hot).mapToObj(i -> mesh.addCaller(locality(i, 60))).toList();
    callers.forEach(caller -> caller.startOpenLoop(0.5 * CAPACITY / hot));

    // The load starts abruptly, while the subsets are still narrow.
    measure(mesh, callers, 0, 1);
    assertThat(p99(mesh)).isLessThan(65.0 * MILLI);
    double[] shares = measure(mesh, callers, 0, 12);

    double peakUtilization = 0.5 * peakToMean(shares);
    assertThat(peakUtilization).isLessThan(0.7);
    assertThat(p99(mesh)).isLessThan(30.0 * MILLI);
  }

  @Test
  void hotCallerWithFastCallsWidensUntilNoServerIsOverloaded() {
    VirtualMesh mesh =
        VirtualMesh.withSlots(BalanceSettings.DEFAULTS, 1, Collections.nCopies(SERVERS, 1));
    IntStream.range(0, SERVERS).forEach(i -> mesh.server(i).withMeanLatency(MILLI));
    VirtualCaller caller = mesh.addCaller(locality(0, 60));
    caller.startOpenLoop(15_000);

    // The measurement is longer than the delay after which the subset could narrow.
    double[] shares = measure(mesh, List.of(caller), 1, 15);

    assertThat(Arrays.stream(shares).max().orElseThrow() / 100 * 15_000).isLessThan(800);
    assertThat(p99(mesh)).isLessThan(12.0 * MILLI);
  }

  @Tag("full")
  @Test
  void serversReceiveCallsInProportionToTheirWeights() {
    Integer[] weights = IntStream.range(0, 90).mapToObj(i -> 1 << i % 3).toArray(Integer[]::new);
    VirtualMesh mesh = new VirtualMesh(BalanceSettings.DEFAULTS, weights);
    VirtualMesh without = new VirtualMesh(BalanceSettings.DEFAULTS.withSubsetSize(0), weights);
    List<VirtualCaller> callers = start(mesh, 50, 40_000);

    double[] shares = measure(mesh, callers, 1, 4);
    double[] expected = measure(without, start(without, 50, 40_000), 1, 4);

    assertThat(meanCalledServers(callers)).isLessThan(30);
    for (int i = 0; i < weights.length; i++) {
      assertThat(shares[i]).isCloseTo(expected[i], within(0.25 * expected[i]));
    }
  }

  @Test
  void subsetWidensWhileItsServersFailAndNarrowsAfterward() {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS);
    List<VirtualCaller> caller = List.of(mesh.addCaller(locality(0, 60)));
    caller.get(0).startOpenLoop(200);
    double[] before = measure(mesh, caller, 0, 5);
    int[] subset = IntStream.range(0, SERVERS).filter(i -> before[i] > 0).toArray();
    assertThat(subset).hasSize(12);

    Arrays.stream(subset).forEach(i -> mesh.server(i).withFailureRate(1));
    double[] failing = measure(mesh, caller, 2, 30);
    assertThat(Arrays.stream(subset).mapToDouble(i -> failing[i]).sum()).isLessThan(10);

    Arrays.stream(subset).forEach(i -> mesh.server(i).withFailureRate(0));
    double[] after = measure(mesh, caller, 60, 5);
    assertThat(IntStream.range(0, SERVERS).filter(i -> after[i] > 0))
        .containsExactly(Arrays.stream(subset).boxed().toArray(Integer[]::new));
  }

  @Test
  void subsetWidensWhileItsServersAreOverloadedAndNarrowsAfterward() {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS);
    List<VirtualCaller> caller = List.of(mesh.addCaller(locality(0, 60)));
    caller.get(0).startOpenLoop(200);
    double[] before = measure(mesh, caller, 0, 5);
    int[] subset = IntStream.range(0, SERVERS).filter(i -> before[i] > 0).toArray();
    Arrays.stream(subset).forEach(i -> mesh.server(i).withBackgroundLoad(760));

    double[] overloaded = measure(mesh, caller, 2, 20);
    assertThat(Arrays.stream(subset).mapToDouble(i -> overloaded[i]).sum()).isLessThan(45);

    Arrays.stream(subset).forEach(i -> mesh.server(i).withMeanLatency(500 * MICRO));
    measure(mesh, caller, 40, 5);
    assertThat(meanCalledServers(caller)).isEqualTo(12);
  }

  @Tag("full")
  @Test
  void callsStayInTheirZone() {
    String[] zones =
        IntStream.range(0, 80).mapToObj(i -> i < 40 ? "a" : "b").toArray(String[]::new);
    VirtualMesh mesh = VirtualMesh.inZones(BalanceSettings.DEFAULTS, zones);
    for (int i = 0; i < 40; i++) {
      mesh.addCaller(
              new CallerLocality(
                  zones[2 * i], Map.of(), Map.of("a", 20, "b", 20), ring(i % 20, 20)))
          .startOpenLoop(400);
    }

    assertThat(peakToMean(measure(mesh, List.of(), 1, 16))).isLessThan(1.1);
    assertThat(mesh.crossZonePercent()).isLessThan(3);
  }

  @Tag("full")
  @Test
  void loadIsEvenWithTenCallersInEachOfTwoUnequalZones() {
    String[] zones =
        IntStream.range(0, 100).mapToObj(i -> i < 40 ? "a" : "b").toArray(String[]::new);
    VirtualMesh mesh = VirtualMesh.inZones(BalanceSettings.DEFAULTS, zones);
    Map<String, Integer> peers = Map.of("a", 10, "b", 10);
    List<VirtualCaller> callers =
        IntStream.range(0, 20)
            .mapToObj(
                i -> new CallerLocality(i < 10 ? "a" : "b", Map.of(), peers, ring(i % 10, 10)))
            .map(mesh::addCaller)
            .toList();
    callers.forEach(caller -> caller.startOpenLoop(1_200));

    double[] shares = measure(mesh, callers, 1, 4);

    // Each of the 100 servers should receive 1% of the calls, so 10% must move from zone a to b.
    assertThat(Arrays.stream(shares).boxed()).allSatisfy(s -> assertThat(s).isBetween(0.8, 1.2));
    assertThat(mesh.crossZonePercent()).isBetween(9.0, 14.0);
    assertThat(meanCalledServers(callers)).isLessThan(60);
  }

  @Tag("full")
  @Test
  void joiningServerStartsSlowly() {
    VirtualMesh mesh = mesh(BalanceSettings.DEFAULTS);
    mesh.joinAt(0, SECOND);
    List<VirtualCaller> callers = start(mesh, 60, 0.1 * CAPACITY);

    assertThat(measure(mesh, callers, 1, 3)[0] * SERVERS / 100).isBetween(0.01, 0.3);
    assertThat(measure(mesh, callers, 28, 5)[0] * SERVERS / 100).isBetween(0.8, 1.2);
  }

  private static VirtualMesh mesh(BalanceSettings settings) {
    return VirtualMesh.withSlots(settings, 1, Collections.nCopies(SERVERS, 4));
  }

  private static List<VirtualCaller> start(VirtualMesh mesh, int count, double totalPerSecond) {
    List<VirtualCaller> callers =
        IntStream.range(0, count).mapToObj(i -> mesh.addCaller(locality(i, count))).toList();
    callers.forEach(caller -> caller.startOpenLoop(totalPerSecond / count));
    return callers;
  }

  private static CallerLocality locality(int index, int count) {
    return new CallerLocality("", Map.of(), Map.of(), ring(index, count));
  }

  private static CallerRing ring(int index, int count) {
    return new CallerRing(Collections.nCopies(count, Map.of()), index);
  }

  private static double[] measure(
      VirtualMesh mesh, List<VirtualCaller> callers, int warmUpSeconds, int seconds) {
    mesh.measureShares(warmUpSeconds * SECOND);
    callers.forEach(VirtualCaller::takeCalledServerCount);
    return mesh.measureShares(seconds * SECOND);
  }

  private static double meanCalledServers(List<VirtualCaller> callers) {
    return callers.stream().mapToInt(VirtualCaller::takeCalledServerCount).average().orElseThrow();
  }

  private static double peakToMean(double[] shares) {
    return Arrays.stream(shares).max().orElseThrow() * shares.length / 100;
  }

  private static double p99(VirtualMesh mesh) {
    return mesh.latencies().quantileMillis(0.99) * MILLI;
  }
}
