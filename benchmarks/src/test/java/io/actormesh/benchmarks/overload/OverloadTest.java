package io.actormesh.benchmarks.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.benchmarks.overload.OverloadCluster.RunResult;
import io.actormesh.benchmarks.overload.OverloadScenarios.Step;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the goodput and latency of a service under overload. An ingress and two hosting nodes
 * each run in a separate JVM.
 */
@Tag("soak") // Other load on the machine distorts the measurements.
class OverloadTest {

  private static final String SERVICE = FixedCapacityService.GUARDED.name();

  private static OverloadScenarios scenarios;

  @BeforeAll
  static void start() throws Exception {
    scenarios = OverloadScenarios.start();
  }

  @AfterAll
  static void stop() {
    scenarios.close();
  }

  @Test
  void goodputStaysAtCapacityAtAnyLoad() throws Exception {
    RunResult baseline = scenarios.level(SERVICE, 0.5);
    for (double loadFactor : new double[] {1, 2, 5, 10}) {
      RunResult result = scenarios.level(SERVICE, loadFactor);
      double goodput = OverloadScenarios.percent(result.first().goodput());
      double latencyRatio = result.first().servedMillis(99) / baseline.first().servedMillis(99);
      System.out.printf(
          "RESULT load of %.0f times capacity: goodput %.1f %%, p99 %.0f ms (%.1f times the p99 at"
              + " half capacity); heap %.0f MiB (%.0f MiB at half capacity)%n",
          loadFactor,
          goodput,
          result.first().servedMillis(99),
          latencyRatio,
          result.heapMib(),
          baseline.heapMib());

      assertThat(goodput).isGreaterThan(95);
      assertThat(latencyRatio).isLessThan(5);
      assertThat(result.heapMib()).isLessThan(1.25 * baseline.heapMib());
    }
  }

  @Test
  void goodputCollapsesWithoutLimits() throws Exception {
    for (double loadFactor : new double[] {5, 10}) {
      double goodput =
          OverloadScenarios.percent(
              scenarios.level(FixedCapacityService.OPEN.name(), loadFactor).first().goodput());
      System.out.printf(
          "RESULT no limits, %.0f times capacity: goodput %.1f %%%n", loadFactor, goodput);

      assertThat(goodput).isLessThan(50);
    }
  }

  /**
   * The service has no configured concurrency limit, and its internal queue is not visible to the
   * node.
   */
  @Test
  void serviceWithoutConfiguredCapacitySurvivesOverload() throws Exception {
    Step step = scenarios.step(FixedCapacityService.PLAIN.name());
    System.out.printf(
        "RESULT no configured capacity, load step to 3 times capacity: goodput %.0f, %.0f,"
            + " %.0f, %.0f, %.0f %% in the first five seconds, then %.1f %%%n",
        step.goodput(0, 1),
        step.goodput(1, 2),
        step.goodput(2, 3),
        step.goodput(3, 4),
        step.goodput(4, 5),
        step.goodput(5, OverloadScenarios.SECONDS));

    assertThat(step.goodput(3, OverloadScenarios.SECONDS)).isGreaterThan(60);
  }

  @Test
  void goodputStaysHighAfterSuddenLoadIncrease() throws Exception {
    Step step = scenarios.step(SERVICE);
    System.out.printf(
        "RESULT load step to 3 times capacity: goodput %.0f, %.0f, %.0f, %.0f %% in 500 ms"
            + " intervals, then %.1f %%%n",
        step.goodput(0, 0.5),
        step.goodput(0.5, 1),
        step.goodput(1, 1.5),
        step.goodput(1.5, 2),
        step.goodput(2, OverloadScenarios.SECONDS));

    for (int from = 0; from < OverloadScenarios.SECONDS; from++) {
      assertThat(step.goodput(from, from + 1)).as("goodput in second %s", from).isGreaterThan(80);
    }
    assertThat(step.goodput(2, OverloadScenarios.SECONDS)).isGreaterThan(95);
  }

  @Test
  void highPriorityCallsAreServedDuringSheddableSurge() throws Exception {
    List<ClientOutcomes> outcomes = scenarios.surge(SERVICE);
    ClientOutcomes high = outcomes.get(0);
    System.out.printf(
        "RESULT sheddable load of 12 times capacity: high priority served %.2f %%, p99 %.0f ms;"
            + " sheddable served %.1f %%%n",
        high.servedPercent(), high.servedMillis(99), outcomes.get(1).servedPercent());

    assertThat(high.servedPercent()).isGreaterThanOrEqualTo(99.9);
  }

  @Test
  void heavyCallerBarelyAffectsLightCaller() throws Exception {
    String service = FixedCapacityService.WIDE.name();
    double aloneP99 = scenarios.lightCaller(service).servedMillis(99);
    ClientOutcomes contended = scenarios.lightCallerWithHeavyCaller(service);
    System.out.printf(
        "RESULT light caller: p99 %.0f ms alone, %.0f ms with a caller that sends 100 times as"
            + " many requests; served %.1f %%%n",
        aloneP99, contended.servedMillis(99), contended.servedPercent());

    assertThat(contended.servedPercent()).isEqualTo(100);
    assertThat(contended.servedMillis(99)).isLessThan(1.5 * aloneP99);
  }
}
