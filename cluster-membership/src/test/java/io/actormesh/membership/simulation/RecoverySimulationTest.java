package io.actormesh.membership.simulation;

import io.actormesh.test.OptimizingJvm;
import io.actormesh.test.Tier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs meshes that lose their majority. A schedule fails if a process ends without permission. */
@OptimizingJvm
class RecoverySimulationTest {

  private static void run(int size, UnaryOperator<Schedule> steps) {
    for (long seed : Simulation.seeds(Tier.seeds(20))) {
      Simulation.run(steps.apply(new Schedule("recovery", seed, size)), ProductionProtocol::new)
          .assertNoViolation();
    }
  }

  @Test
  void higherOfTwoNodesWaitsForTheLowerOne() {
    run(2, s -> s.mayRestartWork(2).kill(1).waitSeconds(600).start(1).expectWhole(15));
  }

  @Test
  void oneRestartedNodeRestoresTheMajorityOfThree() {
    run(3, s -> s.mayRestartWork(1).kill(2).kill(3).waitSeconds(40).start(2).expectWhole(20));
  }

  @Test
  void restartedNodeCountsAtANewAddress() {
    run(
        4,
        s ->
            s.absent(4)
                .mayRestartWork(1)
                .kill(2)
                .kill(3)
                .waitSeconds(40)
                .swapDisks(2, 4)
                .start(4)
                .expectWhole(20));
  }

  @Test
  void silentMemberDelaysTheRecoveryByTheLongestHoldTime() {
    run(3, s -> s.mayRestartWork(1).isolate(3).kill(3).crash(2).expectWhole(55));
  }

  @Test
  void workOfADeadMajorityMovesAfterTheUsualHoldTime() {
    run(5, s -> s.mayRestartWork(4, 5).crash(1).crash(2).crash(3).expectWhole(20));
  }

  @Test
  void survivorContinuesWithReplacementsOnceTheOthersAreDeclaredLost() {
    run(
        5,
        s ->
            s.absent(4)
                .absent(5)
                .mayRestartWork(1)
                .kill(2)
                .kill(3)
                .start(4)
                .start(5)
                .waitSeconds(90)
                .declareLost(4, 2, 3)
                .expectWhole(15));
  }

  @Test
  void threeMinoritiesReuniteWithoutARestart() {
    run(5, s -> s.mayRestartWork(s.allBut()).isolate(1, 2).isolate(4, 5).waitSeconds(30));
  }

  @Test
  void restartsDoNotReviveARemovedMinority() {
    run(3, s -> s.mayEnd(3).isolate(3).waitSeconds(30).crash(2).heal().isolate(1).waitSeconds(120));
  }

  @Test
  void restartedNodeLendsItsVoteToOnlyOneOfTwoSurvivors() {
    run(
        3,
        s ->
            s.mayEnd(1, 3)
                .cut(1, 3)
                .kill(2)
                .waitSeconds(20)
                .start(2)
                .waitSeconds(36)
                .cut(1, 2)
                .crash(2)
                .waitSeconds(90));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void majorityThatNeverBecameReadyInterruptsNoWork(boolean dies) {
    run(
        5,
        s -> {
          s.absent(1)
              .absent(2)
              .absent(3)
              .mayEnd(1, 2, 3)
              .neverReady(1, 2, 3)
              .start(1)
              .start(2)
              .start(3)
              .waitSeconds(10);
          return dies
              ? s.kill(1).kill(2).kill(3).expectWhole(10)
              : s.isolate(1, 2, 3).waitSeconds(150);
        });
  }

  @Test
  void nodeThatDiedWhileStartingDoesNotDelayTheNextFailover() {
    run(5, s -> s.absent(5).neverReady(5).start(5).waitSeconds(5).kill(5).kill(1).expectWhole(9));
  }

  @Test
  void drainDuringACrashKeepsItsVoteUntilTheRemoval() {
    run(3, s -> s.kill(1).waitSeconds(1).drain(3).expectWhole(25));
  }

  @Test
  void nodeThatDrainsWithoutAMajorityCountsAfterItsRestart() {
    run(
        5,
        s ->
            s.mayRestartWork(4, 5)
                .kill(1)
                .kill(2)
                .kill(3)
                .waitSeconds(20)
                .drain(4)
                .waitSeconds(20)
                .start(3)
                .expectWhole(25));
  }

  @Tag("extended")
  @ParameterizedTest
  @CsvSource({"2, false", "3, false", "5, false", "2, true", "3, true", "4, true", "5, true"})
  void restartsNeitherEndAHealthyNodeNorRunWorkTwice(int size, boolean partitions) {
    for (long seed : Simulation.seeds(Tier.seeds(160))) {
      Simulation.run(RandomSchedules.restarts(seed, size, partitions), ProductionProtocol::new)
          .assertNoViolation();
    }
  }
}
