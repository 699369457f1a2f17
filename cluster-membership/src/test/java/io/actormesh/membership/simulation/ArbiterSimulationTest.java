package io.actormesh.membership.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OptimizingJvm;
import io.actormesh.test.Tier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs meshes with an arbiter. A schedule fails if a process ends or stops work without permission.
 */
@OptimizingJvm
class ArbiterSimulationTest {

  private static List<Outcome> run(int size, UnaryOperator<Schedule> steps) {
    return run(size, ArbiterProtocol::bounded, steps);
  }

  private static List<Outcome> run(
      int size, Protocol.Factory protocol, UnaryOperator<Schedule> steps) {
    return Arrays.stream(Simulation.seeds(Tier.seeds(10)))
        .mapToObj(
            seed ->
                Simulation.run(steps.apply(new Schedule("arbiter", seed, size)), protocol)
                    .assertNoViolation())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "3, 3", "5, 4"})
  void anySurvivorTakesOverAfterOneHoldTime(int size, int survivor) {
    run(
        size,
        s -> {
          Arrays.stream(s.allBut(survivor)).forEach(s::kill);
          return s.expectWhole(8);
        });
  }

  @Test
  void survivorTakesOverFromSilentHosts() {
    run(5, s -> s.isolate(5).kill(1).kill(2).kill(3).kill(4).expectWhole(17));
  }

  @Test
  void newNodesTakeOverAfterAllHaveDied() {
    run(4, s -> s.absent(3).absent(4).kill(1).kill(2).start(3).start(4).expectWhole(18));
    // Silent nodes may still be running, so the new ones wait for their bound.
    run(
        4,
        s ->
            s.absent(3).absent(4).isolate(1, 2).kill(1).kill(2).start(3).start(4).expectWhole(150));
  }

  @Test
  void pausedLastNodeStartsNoCallAfterItsReplacement() {
    run(2, s -> s.absent(2).mayEnd(1).pause(1, 60_000).start(2).waitSeconds(70));
    run(2, s -> s.absent(2).mayEnd(1).suspend(1, 60_000).start(2).waitSeconds(70));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void databaseOutageAloneInterruptsNothing(int size) {
    assertThat(run(size, s -> s.withoutDatabase(s.allBut()).waitSeconds(90).promote()))
        .allMatch(outcome -> outcome.longestOutageMillis() == 0);
  }

  @Test
  void loneNodeStopsItsWorkInALongOutage() {
    assertThat(
            run(
                1,
                s ->
                    s.mayRestartWork(1)
                        .withoutDatabase(1)
                        .waitSeconds(60)
                        .withoutDatabase()
                        .expectWhole(8)))
        .allMatch(outcome -> outcome.longestOutageMillis() > 40_000);
  }

  @Test
  void loneNodeThatLosesItsNetworkDuringADeploymentHasStoppedBeforeItIsReplaced() {
    assertThat(
            run(
                2,
                s ->
                    s.allowAnyClaim()
                        .mayEnd(1, 2)
                        .stop(2)
                        .waitSeconds(15)
                        .withoutDatabase(1)
                        .isolate(1)
                        .start(2)
                        .waitSeconds(90)))
        .allMatch(outcome -> outcome.ended().contains(1));
  }

  @Test
  void outsiderDoesNotTakeOverDuringMaintenance() {
    run(
        3,
        s ->
            withOutsider(s)
                .mayRestartWork(1, 2)
                .stop(1)
                .waitSeconds(15)
                .stop(2)
                .waitSeconds(120)
                .start(1)
                .start(2)
                .waitSeconds(60));
    run(3, s -> withOutsider(s).kill(1).kill(2).waitSeconds(120).start(1).start(2).waitSeconds(60));
  }

  @Test
  void outsiderDoesNotTakeOverFromMembersThatHaveLostTheDatabase() {
    assertMembersOutlastAnOutage(ArbiterSimulationTest::withOutsider);
  }

  @Test
  void renewalWithdrawsTheDeclarationThatAMemberIsLost() {
    assertMembersOutlastAnOutage(
        s -> withOutsider(s).configureLost(3, 1).configureLost(3, 2).waitSeconds(10));
  }

  /** Machines 1 and 2 resume their work after their bound, and never stop it if they have none. */
  private static void assertMembersOutlastAnOutage(UnaryOperator<Schedule> before) {
    UnaryOperator<Schedule> outage = s -> before.apply(s).withoutDatabase(1, 2).waitSeconds(200);
    run(3, s -> outage.apply(s.mayRestartWork(1, 2)).withoutDatabase().expectServing(15, 1, 2));
    assertThat(run(3, ArbiterProtocol::unbounded, outage))
        .allMatch(outcome -> outcome.longestOutageMillis() == 0);
  }

  /**
   * Starts machine 3 behind a firewall. Had it formed a mesh, a process would have to end later.
   */
  private static Schedule withOutsider(Schedule s) {
    return s.absent(3).allowAnyClaim().isolate(3).start(3).waitSeconds(8);
  }

  @Test
  void newNodeNeverReplacesSilentNodesWithoutABound() {
    Schedule s = new Schedule("limit", 1, 3).absent(3).allowAnyClaim();
    s.isolate(3).withoutDatabase(1, 2).start(3).waitSeconds(120);

    Simulation.run(s, ArbiterProtocol::unbounded).assertNoViolation();
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void noStrangerRunsWorkTwiceWithoutABound(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(60))) {
      Simulation.run(RandomSchedules.withStrangers(seed, size), ArbiterProtocol::unbounded)
          .assertNoViolation();
    }
  }

  @Test
  void crashDuringAnOutageStopsWorkUntilTheDatabaseIsBack() {
    run(
        3,
        s ->
            s.mayRestartWork(2, 3)
                .withoutDatabase(1, 2, 3)
                .kill(1)
                .waitSeconds(60)
                .withoutDatabase()
                .expectWhole(13));
  }

  @Test
  void onlyTheSideThatReachesTheDatabaseContinues() {
    assertThat(run(3, s -> s.mayEnd(1, 2).withoutDatabase(1, 2).isolate(3).waitSeconds(60)))
        .allMatch(
            outcome -> outcome.ended().equals(Set.of(1, 2)) && outcome.failoverMillis() < 20_000);
  }

  @Test
  void largestSideContinuesIfAllReachTheDatabase() {
    run(2, s -> s.mayEnd(2).isolate(2).waitSeconds(60));
    run(3, s -> s.mayEnd(1).isolate(1).waitSeconds(60));
    run(4, s -> s.mayEnd(1, 2).isolate(1).isolate(2).waitSeconds(60));
  }

  @Test
  void revocationThatAPromotionHasLostIsRepeatedBeforeTheNodeResumes() {
    run(
        2,
        s ->
            s.mayEnd(1)
                .mayRestartWork(2)
                .stopReplication()
                .withoutDatabase(1)
                .isolate(1)
                .waitSeconds(30)
                .promote()
                .withoutDatabase()
                .waitSeconds(60));
  }

  @Test
  void rollingUpdatesSwitchTheArbiterOnAndOff() {
    for (long seed : Simulation.seeds(Tier.seeds(10))) {
      Schedule s = new Schedule("switch", seed, 2);
      for (boolean on : List.of(true, false)) {
        s.install(1, on).drain(1).waitSeconds(5).expectWhole(20);
        s.install(2, on).drain(2).waitSeconds(5).expectWhole(20).waitSeconds(5);
        s.kill(on ? 1 : 2).expectWhole(8).start(on ? 1 : 2).expectWhole(20);
      }
      Simulation.run(s, ProductionProtocol::new, ArbiterProtocol::boundedWithSeeds)
          .assertNoViolation();
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void faultsOfTheDatabaseHarmNoNode(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(40))) {
      Simulation.run(RandomSchedules.databaseFaults(seed, size), ArbiterProtocol::bounded)
          .assertNoViolation();
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void oneFaultyNodeHarmsNoOther(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(100))) {
      Simulation.run(RandomSchedules.oneFaultyNode(seed, size), ArbiterProtocol::bounded)
          .assertNoViolation();
    }
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void noCombinationOfFaultsRunsWorkTwice(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(300))) {
      Simulation.run(RandomSchedules.withDatabase(seed, size, false), ArbiterProtocol::bounded)
          .assertNoViolation();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"2, true", "3, true", "5, true", "2, false", "3, false", "5, false"})
  void switchIsSafeUnderFaults(int size, boolean on) {
    Protocol.Factory without = ProductionProtocol::new;
    Protocol.Factory with = ArbiterProtocol::boundedWithSeeds;
    for (long seed : Simulation.seeds(Tier.seeds(240 / size))) {
      Simulation.run(
              RandomSchedules.withDatabase(seed, size, true),
              on ? without : with,
              on ? with : without)
          .assertNoViolation();
    }
  }
}
