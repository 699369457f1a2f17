package io.actormesh.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OptimizingJvm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs short versions of the scenarios in {@link BalancingReport}. */
@Tag("full")
@OptimizingJvm
class TailLatencyTest {

  private static final long SEED = 1;
  private static final int SECONDS = 6;

  @Test
  void simulationAgreesWithQueueingTheory() {
    assertThat(QueueingCheck.comparisons())
        .allSatisfy(each -> assertThat(Math.abs(each.error())).isLessThan(QueueingCheck.TOLERANCE));
  }

  @ParameterizedTest
  @CsvSource({
    "EQUAL, 1.12",
    "MIXED_SLOTS, 1.2",
    "MIXED_SPEEDS, 2",
    "ONE_SLOW, 1.1",
    "ONE_FAILING, 1.1"
  })
  void p99IsBelowPrequalAndNearOracle(ClusterScenario scenario, double maxOracleRatio) {
    assertThat(scenario.run(Contender.ADAPTIVE, SEED, SECONDS).p99())
        .isLessThan(scenario.run(Contender.PREQUAL, SEED, SECONDS).p99())
        .isLessThan(maxOracleRatio * scenario.run(Contender.ORACLE, SEED, SECONDS).p99());
  }

  @Test
  void p99StaysLowWhenLoadExceedsCpuAllocation() {
    // The p99 of the work itself is 250 ms. Prequal reaches about 320 ms at this load, and least
    // request over 1,000 ms.
    assertThat(LoadRamp.run(Contender.ADAPTIVE, SEED, List.of(1.27)).get(0).p99()).isLessThan(320);
  }
}
