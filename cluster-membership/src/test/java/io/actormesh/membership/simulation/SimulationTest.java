package io.actormesh.membership.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.membership.simulation.Outcome.Violation;
import io.actormesh.test.OptimizingJvm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the simulation passes what Preview 4 handles, and finds its known faults. */
@OptimizingJvm
class SimulationTest {

  private static final int SIZE = 5;
  private static final int SEEDS = 3;

  @Test
  void seedDeterminesTheRun() {
    assertThat(trace(1)).isEqualTo(trace(1)).isNotEqualTo(trace(2));
  }

  private static String trace(long seed) {
    Trace trace = Simulation.run(RandomSchedules.anything(seed, SIZE), EarlierRelease::new).trace();
    return trace.format(0, trace.size());
  }

  @Test
  void failureNamesTheSeedTheScheduleAndTheEvents() {
    Outcome outcome = Simulation.run(Scenario.BLOCKED_LOG.schedule(42, SIZE), EarlierRelease::new);

    assertThatThrownBy(outcome::assertNoViolation)
        .hasMessageContainingAll(
            "-Dsimulation.seed=42", "block log {1}", "n2#1 starts the singleton", "OVERLAP");
  }

  @Test
  void largerMeshSurvivesASplitThatOutlastsOneRoundOfFailureDetection() {
    Outcome outcome = Simulation.run(Scenario.SPLIT_OLDEST.schedule(1, 25), EarlierRelease::new);

    assertThat(outcome.assertNoViolation().ended()).hasSize(12);
  }

  @Test
  void rollingUpdateStartsTheSecondProtocolOnEveryMachine() {
    List<String> updated = new ArrayList<>();
    Protocol.Factory second =
        host -> {
          updated.add(host.self().address());
          return new EarlierRelease(host);
        };

    Simulation.run(Scenario.ROLLING.schedule(1, SIZE), EarlierRelease::new, second)
        .assertNoViolation();

    assertThat(updated).hasSize(SIZE).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "IDLE",
        "SPLIT",
        "SPLIT_OLDEST",
        "SPLIT_LONG",
        "SPLIT_THREE_WAYS",
        "FLAP",
        "FIREWALL",
        "SHORT_PAUSE",
        "LONG_PAUSE",
        "CLOCK_JUMPS",
        "KILL",
        "KILL_AND_RESTART",
        "KILL_TWO",
        "KILL_ALL",
        "DRAIN_ALL",
        "ROLLING",
        "QUOTA"
      })
  void survivesCleanFaults(Scenario scenario) {
    run(scenario).forEach(Outcome::assertNoViolation);
  }

  @Test
  void replacesACrashedNodeWithinFifteenSeconds() {
    assertThat(run(Scenario.KILL))
        .allSatisfy(outcome -> assertThat(outcome.failoverMillis()).isBetween(1L, 15_000L));
  }

  @ParameterizedTest
  @CsvSource({
    "BAD_NODE, HEALTHY_NODE_ENDED",
    "BAD_JOINER, HEALTHY_NODE_ENDED",
    "ONE_WAY_FROM_OLDEST, HEALTHY_NODE_ENDED",
    "PARTIAL_THEN_CRASH, HEALTHY_NODE_ENDED",
    "OUTAGES, HEALTHY_WORK_STOPPED",
    "QUOTA_ALL, HEALTHY_WORK_STOPPED",
    "STAGED_SPLIT, OVERLAP",
    "ADDRESS_TAKEOVER, OVERLAP",
    "BLOCKED_LOG, OVERLAP",
    "SUSPEND, STALE_CALL",
    "STALE_SUSPICIONS, SECOND_MESH",
    "STALE_SUSPICIONS, NO_RECOVERY"
  })
  void violatesAnInvariant(Scenario scenario, Violation violation) {
    assertThat(run(scenario))
        .anySatisfy(outcome -> assertThat(outcome.violations()).containsKey(violation));
  }

  @ParameterizedTest
  @EnumSource(names = {"BLACK_HOLE", "SATURATED"})
  void leavesWorkUnavailableUntilTheFaultEnds(Scenario scenario) {
    assertThat(run(scenario))
        .allSatisfy(outcome -> assertThat(outcome.longestOutageMillis()).isGreaterThan(35_000));
  }

  private static List<Outcome> run(Scenario scenario) {
    return Arrays.stream(Simulation.seeds(SEEDS))
        .mapToObj(seed -> Simulation.run(scenario.schedule(seed, SIZE), EarlierRelease::new))
        .toList();
  }
}
