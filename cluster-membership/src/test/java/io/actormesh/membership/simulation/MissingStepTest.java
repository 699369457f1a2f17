package io.actormesh.membership.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.simulation.Outcome.Violation;
import io.actormesh.test.OptimizingJvm;
import java.util.Arrays;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that every step of the lease protocol is needed, and that the simulation notices its loss.
 */
@Tag("extended")
@OptimizingJvm
class MissingStepTest {

  private static final int MAX_SEEDS = 200;
  private static final long MAX_CRASH_FAILOVER_MILLIS = 6_500;

  /** The schedules that need a step, and the harm that they do without it. */
  private record Evidence(LongFunction<Schedule> schedules, Predicate<Outcome> harm) {

    Evidence(Scenario scenario, Predicate<Outcome> harm) {
      this(seed -> scenario.schedule(seed, 5), harm);
    }
  }

  @ParameterizedTest
  @EnumSource
  void someSeedFailsOnlyWithoutTheStep(MissingStep step) {
    Evidence evidence = evidence(step);

    var failing =
        Arrays.stream(Simulation.seeds(MAX_SEEDS))
            .mapToObj(evidence.schedules())
            .filter(schedule -> evidence.harm().test(Simulation.run(schedule, step::create)))
            .findFirst();

    assertThat(failing).isPresent();
    Outcome complete = Simulation.run(failing.get(), MissingStep::complete).assertNoViolation();
    assertThat(complete).matches(evidence.harm().negate(), "is unharmed");
  }

  private static Evidence evidence(MissingStep step) {
    Predicate<Outcome> overlap = violates(Violation.OVERLAP);
    Predicate<Outcome> removal = violates(Violation.HEALTHY_NODE_ENDED);
    Predicate<Outcome> outage =
        outcome -> outcome.longestOutageMillis() > LeaseSimulationTest.MAX_OUTAGE_MILLIS;
    return switch (step) {
      case CONFIRMATION_BY_A_MAJORITY -> new Evidence(Scenario.MANUAL_DOWN, overlap);
      case COUNTING_FROM_THE_REQUEST -> new Evidence(MissingStepTest::slowThenCutOff, overlap);
      case COUNTING_JOINING_MEMBERS -> new Evidence(Scenario.SPLIT_DURING_GROWTH, overlap);
      case DETECTING_A_SUSPENSION -> new Evidence(Scenario.SUSPEND, violates(Violation.STALE_CALL));
      case STOPPING -> new Evidence(MissingStepTest::shortOutage, removal);
      case HALTING -> new Evidence(Scenario.BLOCKED_LOG, overlap);
      case EXTENDING_UNDER_STARVATION ->
          new Evidence(Scenario.QUOTA_ALL, violates(Violation.HEALTHY_WORK_STOPPED));
      case REPORTING_BROKEN_LINKS ->
          new Evidence(Scenario.PARTIAL, outcome -> outcome.ended().isEmpty());
      case REPORTING_LATE_LINKS -> new Evidence(MissingStepTest::linksBreakInTurn, removal);
      case WAITING_FOR_A_STARTING_MEMBER -> new Evidence(Scenario.SLOW_START, removal);
      case PADDING -> new Evidence(Scenario.BLACK_HOLE, outage.or(removal));
      case PROBING_THE_PORT ->
          new Evidence(
              Scenario.KILL, outcome -> outcome.failoverMillis() > MAX_CRASH_FAILOVER_MILLIS);
      case ACCUSATION_BY_A_MAJORITY -> new Evidence(Scenario.ONE_WAY_FROM_OLDEST, removal);
      case REVOKING -> new Evidence(MissingStepTest::slowToExit, overlap);
      case WAITING_FOR_THE_EXPIRY -> new Evidence(Scenario.FIREWALL, overlap);
      case DOWNING -> new Evidence(seed -> Scenario.KILL.schedule(seed, 5).waitSeconds(20), outage);
      case WAITING_BEFORE_A_TAKEOVER -> new Evidence(Scenario.ADDRESS_TAKEOVER, overlap);
      case GIVING_UP -> new Evidence(Scenario.SPLIT, MissingStepTest::minorityOutlivesTheSplit);
    };
  }

  private static Predicate<Outcome> violates(Violation violation) {
    return outcome -> outcome.violations().containsKey(violation);
  }

  /** The application's own Pekko singletons would then run on both sides. */
  private static boolean minorityOutlivesTheSplit(Outcome outcome) {
    return outcome.trace().format(0, outcome.trace().size()).contains("is quarantined");
  }

  private static Schedule shortOutage(long seed) {
    return new Schedule("short outage", seed, 5).mayRestartWork(1).isolate(1).waitSeconds(6);
  }

  private static Schedule slowThenCutOff(long seed) {
    Schedule schedule = new Schedule("slow, then cut off", seed, 5).mayEnd(1);
    return schedule.starve(6_000, 1).waitSeconds(20).isolate(1).waitSeconds(30);
  }

  private static Schedule linksBreakInTurn(long seed) {
    Schedule schedule = new Schedule("links break in turn", seed, 7).mayEnd(1);
    return schedule.cut(1, 5).waitSeconds(6).cut(1, 4).waitSeconds(30);
  }

  private static Schedule slowToExit(long seed) {
    Schedule schedule = new Schedule("slow to exit", seed, 5).mayEnd(1);
    return schedule.blockLog(1, true).cut(1, 4, 5).waitSeconds(30);
  }
}
