package io.actormesh.membership.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.OptimizingJvm;
import io.actormesh.test.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the production classes of the lease protocol through named and random schedules. */
@OptimizingJvm
class LeaseSimulationTest {

  /** The longest time for which one faulty node may make any work unavailable. */
  static final long MAX_OUTAGE_MILLIS = 30_000;

  private static Outcome run(Schedule schedule) {
    return Simulation.run(schedule, ProductionProtocol::new).assertNoViolation();
  }

  @ParameterizedTest
  @EnumSource
  void fiveNodesKeepAllGuarantees(Scenario scenario) {
    for (long seed : Simulation.seeds(3)) {
      run(scenario.schedule(seed, 5));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "KILL, 6500",
    "KILL_AND_RESTART, 6500",
    "FIREWALL, 6500",
    "BAD_NODE, 15000",
    "SPLIT_OLDEST, 15000",
    "LONG_PAUSE, 15000",
    "ISOLATED, 15000",
    "BLOCKED_LOG, 15000",
    "PARTIAL, 21000",
    "BLACK_HOLE, 30000"
  })
  void workMovesInTime(Scenario scenario, long maxMillis) {
    for (long seed : Simulation.seeds(5)) {
      Outcome outcome = run(scenario.schedule(seed, 5));

      assertThat(outcome.failoverMillis()).as("%s", outcome).isBetween(1L, maxMillis);
    }
  }

  @Test
  void nodeSurvivesAPauseOfTenSecondsWithItsActors() {
    for (long seed : Simulation.seeds(10)) {
      run(new Schedule("pause", seed, 5).pause(1, 10_000).waitSeconds(20));
    }
  }

  @Test
  void earlierPauseOfAMajorityDoesNotDelayAFailover() {
    for (long seed : Simulation.seeds(10)) {
      Schedule schedule =
          new Schedule("pause, then crash", seed, 3).pause(2, 4_000).pause(3, 4_000);

      Outcome outcome = run(schedule.waitSeconds(40).kill(1).waitSeconds(40));

      assertThat(outcome.failoverMillis()).as("%s", outcome).isBetween(40_000L, 46_500L);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, 3_000, 7_000})
  void replacedNodeHaltsInTimeIfItsPauseFollowsStarvation(long backlogMillis) {
    for (long pauseMillis = 10_000; pauseMillis <= 100_000; pauseMillis += 5_000) {
      Schedule schedule = new Schedule("starvation, then a pause", pauseMillis, 3).mayEnd(1);
      schedule.starve(backlogMillis, 1, 2, 3).waitSeconds(60).starve(0, 1, 2, 3);

      run(schedule.blockLog(1, true).isolate(1).pause(1, pauseMillis).waitSeconds(120));
    }
  }

  @Test
  void slowJoinersDoNotCostTheFirstNodeItsLease() {
    for (long seed : Simulation.seeds(10)) {
      Schedule schedule = new Schedule("slow joiners", seed, 3).absent(2).absent(3);

      run(schedule.mayRestartWork(2, 3).starve(2_000, 2, 3).start(2).start(3).waitSeconds(60));
    }
  }

  @Test
  void linksToARemovedNodeDoNotCountAgainstItsPeers() {
    for (long seed : Simulation.seeds(10)) {
      Schedule schedule = new Schedule("second fault", seed, 5).mayEnd(5);
      schedule.cut(5, 1, 2).waitSeconds(25).heal().awaitWhole();

      run(schedule.cut(5, 1).waitSeconds(30));
    }
  }

  @Test
  void isolatedNodeThatIsStillStartingIsRemovedAfterAMinute() {
    for (long seed : Simulation.seeds(10)) {
      Schedule schedule = new Schedule("isolated while starting", seed, 5).absent(5).mayEnd(5);
      schedule.starve(200, 5).start(5).waitSeconds(10).isolate(5).waitSeconds(90);

      Outcome outcome = run(schedule);

      assertThat(outcome.ended()).containsExactly(5);
      assertThat(outcome.failoverMillis()).as("%s", outcome).isBetween(55_000L, 65_000L);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"KILL", "SPLIT_OLDEST", "BAD_NODE", "ONE_WAY_TO_OLDEST"})
  void staticQuorumKeepsAllGuarantees(Scenario scenario) {
    Majority quorum =
        Majority.of(
            ConfigFactory.parseString(
                "active-strategy = static-quorum, static-quorum.quorum-size = 3"));
    for (long seed : Simulation.seeds(3)) {
      Simulation.run(scenario.schedule(seed, 5), host -> new ProductionProtocol(host, quorum))
          .assertNoViolation();
    }
  }

  @Test
  void fencingTokenExceedsAllEarlierOnes() {
    for (long seed : Simulation.seeds(Tier.seeds(100))) {
      AtomicLong highest = new AtomicLong();
      List<Long> increases = new ArrayList<>();
      Protocol.Factory withTokens =
          host ->
              new ProductionProtocol(host) {
                @Override
                public void beforeStart(Runnable start) {
                  long earlier = highest.get();
                  protocol.nextFencingToken(
                      token -> {
                        increases.add(token - earlier);
                        highest.accumulateAndGet(token, Math::max);
                        start.run();
                      });
                }

                /** Makes the clocks disagree by hours, so that they cannot order the tokens. */
                @Override
                public long wallMillis() {
                  return super.wallMillis() + host.self().address().hashCode() % 5 * 3_600_000L;
                }
              };

      Outcome outcome = Simulation.run(RandomSchedules.oneFaultyNode(seed, 5), withTokens);

      assertThat(increases).as("%s", outcome).isNotEmpty().allMatch(increase -> increase > 0);
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @CsvSource({"3, 400", "4, 200", "5, 250", "9, 15"})
  void oneFaultyNodeHarmsNoOtherNode(int size, int schedules) {
    for (long seed : Simulation.seeds(Tier.seeds(schedules))) {
      run(RandomSchedules.oneFaultyNode(seed, size));
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @CsvSource({"3, 400", "4, 200", "5, 250", "9, 15"})
  void noCombinationOfFaultsRunsWorkTwiceOrPreventsRecovery(int size, int schedules) {
    for (long seed : Simulation.seeds(Tier.seeds(schedules))) {
      run(RandomSchedules.anything(seed, size));
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void rollingUpdateIsSafeUnderPartitions(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(100))) {
      run(RandomSchedules.updateWithPartition(seed, size));
    }
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"SPLIT_OLDEST, 50", "QUOTA_ALL, 20", "ROLLING, 20", "LOSSY, 20", "KILL, 200"})
  void largeMeshKeepsAllGuarantees(Scenario scenario, int size) {
    run(scenario.schedule(Simulation.seeds(1)[0], size));
  }

  @Test
  @Tag("extended")
  void largeMeshWithABadNodeKeepsAllGuarantees() {
    largeMeshKeepsAllGuarantees(Scenario.BAD_NODE, 50);
  }
}
