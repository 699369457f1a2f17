package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.LocalitySettings;
import io.actormesh.router.balance.LocalitySettings.Mode;
import io.actormesh.test.OptimizingJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates three replicas that call a service which they all host, with and without locality. */
@Tag("full")
@OptimizingJvm
class ReplicasTest {
  private static final BalanceSettings DEFAULTS = BalanceSettings.DEFAULTS;
  private static final BalanceSettings WITHOUT_LOCALITY =
      new BalanceSettings(
          DEFAULTS.algorithm(),
          DEFAULTS.choices(),
          DEFAULTS.key(),
          DEFAULTS.hashBalanceFactor(),
          DEFAULTS.slowStart(),
          new LocalitySettings(Mode.OFF, List.of(), 1),
          BalanceSettings.DEFAULT_SUBSET_SIZE);

  /** A kind of service, with the number of calls that an instance serves concurrently. */
  enum Work {
    CHEAP(1, 0.02),
    SHORT(1, 0.2),
    COMPUTING(1, 5),
    BLOCKING(20, 20),
    ASYNCHRONOUS(4, 5),
    DATABASE(20, 5);

    private final int slots;
    private final double millis;

    Work(int slots, double millis) {
      this.slots = slots;
      this.millis = millis;
    }

    /** Returns the calls per second that one instance can serve. */
    double capacity() {
      return slots * 1000 / millis;
    }

    VirtualMesh mesh(BalanceSettings settings) {
      VirtualMesh mesh = VirtualMesh.withSlots(settings, 1, List.of(slots, slots, slots));
      for (int i = 0; i < 3; i++) {
        mesh.server(i).withMeanLatency(millis * MILLI);
        if (this == ASYNCHRONOUS || this == DATABASE) {
          mesh.server(i).withAsynchronousWork();
        }
      }
      return mesh;
    }
  }

  enum Scenario {
    EVEN,
    ONE_INGRESS,
    TWO_INGRESSES,
    SATURATED,
    FAN_OUT,
    SLOW,
    FAILING,
    FLAKY,
    COLD,
    UNAVAILABLE
  }

  private static VirtualMesh run(BalanceSettings settings, Work work, Scenario scenario) {
    VirtualMesh mesh = work.mesh(settings);
    switch (scenario) {
      case SLOW -> mesh.server(0).withMeanLatency(10 * work.millis * MILLI);
      case FAILING -> mesh.server(0).withFailureRate(1);
      case FLAKY -> mesh.server(0).withFailureRate(0.15);
      case COLD -> mesh.joinAt(0, 3 * SECOND).withColdStart(10, (int) work.capacity());
      case UNAVAILABLE -> mesh.joinAt(0, 1000 * SECOND);
      default -> {}
    }
    switch (scenario) {
      case ONE_INGRESS -> mesh.addCallerOn(0).startOpenLoop(2.1 * work.capacity());
      case TWO_INGRESSES -> startCallers(mesh, 2, work.capacity());
      case SATURATED -> mesh.addCallerOn(0).startClosedLoop(12 * work.slots);
      case FAN_OUT ->
          mesh.addCallerOn(0)
              .startFanOuts(
                  24 + 3 * work.slots, (long) ((8 + 32.0 / work.slots) * work.millis * MILLI));
      default -> startCallers(mesh, 3, 0.4 * work.capacity());
    }
    mesh.time().runUntil(3 * SECOND);
    // The queues of a single slot make successive latencies similar, so its tail needs more
    // samples.
    mesh.measureShares((long) ((work.slots == 1 ? 80_000 : 20_000) / work.capacity() * SECOND));
    return mesh;
  }

  private static void startCallers(VirtualMesh mesh, int nodes, double perSecondEach) {
    for (int node = 0; node < nodes; node++) {
      mesh.addCallerOn(node).startOpenLoop(perSecondEach);
    }
  }

  static Stream<Arguments> cases() {
    return Stream.of(Work.values())
        .filter(work -> work != Work.CHEAP)
        .flatMap(
            work -> Stream.of(Scenario.values()).map(scenario -> Arguments.of(work, scenario)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void goodputAndTailLatencyAreNoWorseThanWithoutLocality(Work work, Scenario scenario) {
    Latencies before = run(WITHOUT_LOCALITY, work, scenario).latencies();
    VirtualMesh mesh = run(DEFAULTS, work, scenario);
    Latencies after = mesh.latencies();
    System.out.printf(
        "%s %s: %.0f%% local, p99 %.1f instead of %.1f ms, %d instead of %d calls%n",
        work,
        scenario,
        mesh.localPercent(),
        after.quantileMillis(0.99),
        before.quantileMillis(0.99),
        after.count(),
        before.count());

    // The tolerances cover the sampling error of two runs.
    assertThat((double) after.count()).isGreaterThan(0.97 * before.count());
    assertThat(after.quantileMillis(0.99)).isLessThan(1.1 * before.quantileMillis(0.99));
  }

  @ParameterizedTest
  @CsvSource({
    "CHEAP, 3, 7, 99",
    "CHEAP, 3, 5000, 99",
    "CHEAP, 1, 5000, 99",
    "SHORT, 3, 1000, 95",
    "COMPUTING, 3, 10, 80",
    "BLOCKING, 3, 300, 85",
    "DATABASE, 3, 100, 90",
    "DATABASE, 3, 1500, 90"
  })
  void callsStayLocalWhileTheLoadIsEvenOrNegligible(
      Work work, int ingresses, int perSecondEach, double percent) {
    VirtualMesh mesh = work.mesh(DEFAULTS);
    startCallers(mesh, ingresses, perSecondEach);

    // The first calls reach all endpoints, so a low rate needs a longer run.
    mesh.time().runUntil((20 + 1000 / perSecondEach) * SECOND);

    assertThat(mesh.localPercent()).isGreaterThan(percent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"round-robin", "least-request", "random", "maglev"})
  void otherAlgorithmsUseAllNodes(String algorithm) {
    VirtualMesh mesh = Work.CHEAP.mesh(DEFAULTS.withAlgorithm(algorithm));
    startCallers(mesh, 1, 1000);

    assertThat(mesh.measureShares(5 * SECOND)[0]).isBetween(30.0, 40.0);
  }

  @Test
  void firstCallsReachEveryEndpoint() {
    VirtualMesh mesh = Work.CHEAP.mesh(DEFAULTS);
    startCallers(mesh, 1, 10);

    assertThat(mesh.measureShares(3 * SECOND)).doesNotContain(0.0);
    assertThat(mesh.measureShares(10 * SECOND)[0]).isEqualTo(100.0);
  }

  @Test
  void unequalWeightsDetermineTheShares() {
    VirtualMesh mesh = new VirtualMesh(DEFAULTS, 1, 1, 2);
    startCallers(mesh, 1, 20);

    assertThat(mesh.measureShares(200 * SECOND)[0]).isBetween(22.0, 28.0);
  }
}
