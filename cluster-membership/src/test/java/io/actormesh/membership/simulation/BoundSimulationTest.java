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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that leases expire without the arbiter, and that new nodes then need no operator. */
@OptimizingJvm
class BoundSimulationTest {

  private static final Protocol.Factory UNBOUNDED = ArbiterProtocol::unbounded;
  private static final Protocol.Factory BOUNDED = ArbiterProtocol::bounded;

  private static List<Outcome> run(
      int size, Protocol.Factory protocol, UnaryOperator<Schedule> steps) {
    return run(size, protocol, protocol, steps);
  }

  private static List<Outcome> run(
      int size, Protocol.Factory first, Protocol.Factory second, UnaryOperator<Schedule> steps) {
    return Arrays.stream(Simulation.seeds(Tier.seeds(10)))
        .mapToObj(
            seed ->
                Simulation.run(
                        steps.apply(new Schedule("bound", seed, size).allowAnyClaim()),
                        first,
                        second)
                    .assertNoViolation())
        .toList();
  }

  /** Leaves machines 3 and 4 out of the mesh, and in another network. */
  private static Schedule twoNetworks(Schedule s) {
    return s.absent(3).absent(4).isolate(1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void failoverWithASurvivorDoesNotWaitForTheBound(int size) {
    run(size, BOUNDED, s -> s.kill(1).expectWhole(8));
    run(size, BOUNDED, s -> s.isolate(1).kill(1).expectWhole(17));
  }

  @Test
  void outageWithinTheBoundInterruptsNothingEvenIfTheDatabaseRestarts() {
    assertThat(run(2, BOUNDED, s -> s.withoutDatabase(1, 2).waitSeconds(110).promote()))
        .allMatch(outcome -> outcome.longestOutageMillis() == 0);
  }

  @Test
  void loneNodeKeepsItsWorkThroughARestartOfTheDatabase() {
    for (Protocol.Factory protocol : List.of(UNBOUNDED, BOUNDED)) {
      assertThat(run(1, protocol, s -> s.withoutDatabase(1).waitSeconds(10).promote()))
          .allMatch(outcome -> outcome.longestOutageMillis() == 0);
    }
  }

  @Test
  void loneNodeStopsWithinTheLongestHoldOfTheFastProfile() {
    assertThat(run(1, BOUNDED, s -> s.mayRestartWork(1).withoutDatabase(1).waitSeconds(60)))
        .allMatch(outcome -> outcome.longestOutageMillis() > 60_000 - 19_000);
  }

  @Test
  void workStopsAtTheBoundAndResumesWithoutARestart() {
    assertThat(
            run(
                2,
                BOUNDED,
                s ->
                    s.mayRestartWork(1, 2)
                        .withoutDatabase(1, 2)
                        .waitSeconds(180)
                        .withoutDatabase()
                        .expectWhole(8)))
        .allMatch(
            outcome -> outcome.longestOutageMillis() > 180_000 - ArbiterProtocol.BOUND_MILLIS);
  }

  @Test
  void memberThatAloneHasLostTheDatabaseIsRemovedAtItsBound() {
    assertThat(run(2, BOUNDED, s -> s.mayEnd(1).withoutDatabase(1).waitSeconds(135)))
        .allMatch(outcome -> outcome.ended().equals(Set.of(1)) && outcome.failoverMillis() > 0);
  }

  @Test
  void nodeThatHadLostTheDatabaseBeforeItsJoinIsNotRemoved() {
    UnaryOperator<Schedule> waiting =
        s -> s.absent(2).isolate(2).start(2).waitSeconds(5).withoutDatabase(2).waitSeconds(30);
    assertThat(
            run(
                2,
                BOUNDED,
                s -> waiting.apply(s).heal().waitSeconds(5).withoutDatabase().expectWhole(20)))
        .allMatch(outcome -> outcome.ended().isEmpty());
  }

  @Test
  void survivorDoesNotHaltWhenTheOtherMemberLeavesDuringAnOutage() {
    run(
        2,
        BOUNDED,
        s -> s.mayRestartWork(1).withoutDatabase(1, 2).waitSeconds(40).stop(2).waitSeconds(30));
  }

  @Test
  void newNodesWithOrWithoutABoundWaitForTheBoundOfAnIsolatedZone() {
    for (Protocol.Factory replacement : List.of(UNBOUNDED, BOUNDED)) {
      run(
          4,
          BOUNDED,
          replacement,
          s ->
              twoNetworks(s)
                  .updated(3, 4)
                  .mayEnd(1, 2)
                  .withoutDatabase(1, 2)
                  .start(3)
                  .start(4)
                  .expectServing(135, 3, 4));
    }
  }

  @Test
  void newNodesSpareAZoneInWhichOneMemberHasNoBound() {
    assertThat(
            run(
                4,
                BOUNDED,
                UNBOUNDED,
                s ->
                    twoNetworks(s)
                        .updated(1)
                        .mayRestartWork(2)
                        .withoutDatabase(1, 2)
                        .start(3)
                        .waitSeconds(300)))
        .allMatch(outcome -> outcome.ended().isEmpty());
  }

  @Test
  void claimWaitsForTheLastConfirmationOfAMemberThatHasJustDied() {
    run(
        3,
        UNBOUNDED,
        s ->
            s.absent(3)
                .mayEnd(1)
                .isolate(3)
                .withoutDatabase(1, 2)
                .start(3)
                .waitSeconds(60)
                .kill(2)
                .heal()
                .cut(3, 1)
                .expectServing(45, 3));
  }

  @Test
  void silentSeedNodesDelayANewNodeOnlyUntilTheirBound() {
    run(
        4,
        ArbiterProtocol::boundedWithSeeds,
        s -> twoNetworks(s).kill(1).kill(2).start(3).expectServing(135, 3));
  }

  @Test
  void copiedRowsDelayNobody() {
    run(
        4,
        UNBOUNDED,
        s -> twoNetworks(s).kill(1).kill(2).restoreDump().start(3).start(4).expectWhole(12));
  }

  @Test
  void nodesThatHoldTheDirectoriesOfAllMembersDoNotWait() {
    run(
        4,
        UNBOUNDED,
        s ->
            twoNetworks(s)
                .kill(1)
                .kill(2)
                .moveDisk(1, 3)
                .moveDisk(2, 4)
                .start(3)
                .start(4)
                .expectWhole(12));
  }

  @Test
  void processThatNeverJoinedDelaysNobody() {
    run(
        3,
        UNBOUNDED,
        s ->
            s.absent(2)
                .absent(3)
                .isolate(1)
                .isolate(2)
                .kill(1)
                .start(2)
                .waitSeconds(10)
                .kill(2)
                .start(3)
                .expectWhole(40));
  }

  @Test
  void successorTakesOverWhenTheMembersHaveLeftOrExpired() {
    Protocol.Factory green = ArbiterProtocol::successor;
    UnaryOperator<Schedule> deployed =
        s -> twoNetworks(s).updated(3, 4).start(3).start(4).waitSeconds(200);
    run(
        4,
        BOUNDED,
        green,
        s -> deployed.apply(s).stop(1).waitSeconds(15).stop(2).expectServing(12, 3, 4));
    run(
        4,
        BOUNDED,
        green,
        s -> deployed.apply(s).mayEnd(1, 2).withoutDatabase(1, 2).expectServing(135, 3, 4));
  }

  @Test
  void otherOutsiderIgnoresADeparture() {
    assertThat(
            run(
                4,
                BOUNDED,
                s ->
                    twoNetworks(s)
                        .start(3)
                        .waitSeconds(10)
                        .stop(1)
                        .waitSeconds(15)
                        .stop(2)
                        .waitSeconds(200)
                        .start(1)
                        .start(2)
                        .expectServing(15, 1, 2)))
        .allMatch(outcome -> outcome.ended().isEmpty());
  }

  @Tag("extended")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void newNodesServeWithin150SecondsHoweverTheFormerOnesEnded(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(120))) {
      Simulation.run(RandomSchedules.withReplacement(seed, size), BOUNDED).assertNoViolation();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void noFaultOrStrangerRunsWorkTwice(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(100))) {
      Simulation.run(RandomSchedules.withDatabase(seed, size, false), UNBOUNDED)
          .assertNoViolation();
      Simulation.run(RandomSchedules.withStrangers(seed, size), ArbiterProtocol::successor)
          .assertNoViolation();
      Simulation.run(RandomSchedules.withStrangers(seed, size).updated(1), UNBOUNDED, BOUNDED)
          .assertNoViolation();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void arbiterWithABoundCanBeSwitchedUnderFaults(int size) {
    for (long seed : Simulation.seeds(Tier.seeds(40))) {
      Schedule update = RandomSchedules.withDatabase(seed, size, true);
      Simulation.run(update, UNBOUNDED, BOUNDED).assertNoViolation();
      Simulation.run(update, BOUNDED, UNBOUNDED).assertNoViolation();
      Simulation.run(update, ProductionProtocol::new, ArbiterProtocol::boundedWithSeeds)
          .assertNoViolation();
      Simulation.run(update, ArbiterProtocol::boundedWithSeeds, ProductionProtocol::new)
          .assertNoViolation();
    }
  }
}
