package io.actormesh.membership.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.simulation.Outcome.Violation;
import io.actormesh.test.OptimizingJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the simulation itself. {@link MissingStepTest} shows that it finds the other violations.
 */
@OptimizingJvm
class SimulationTest {

  private static final int SIZE = 5;

  @Test
  void seedDeterminesTheRun() {
    assertThat(trace(1)).isEqualTo(trace(1)).isNotEqualTo(trace(2));
  }

  private static String trace(long seed) {
    Trace trace =
        Simulation.run(RandomSchedules.anything(seed, SIZE), ProductionProtocol::new).trace();
    return trace.format(0, trace.size());
  }

  @Test
  void failureNamesTheSeedTheScheduleAndTheEvents() {
    Outcome outcome =
        Simulation.run(Scenario.BLOCKED_LOG.schedule(42, SIZE), MissingStep.HALTING::create);

    assertThatThrownBy(outcome::assertNoViolation)
        .hasMessageContainingAll(
            "-Dsimulation.seed=42", "block log {1}", "n2#1 starts the singleton", "OVERLAP");
  }

  @Test
  void largerMeshSurvivesASplitThatOutlastsOneRoundOfFailureDetection() {
    Outcome outcome =
        Simulation.run(Scenario.SPLIT_OLDEST.schedule(1, 25), ProductionProtocol::new);

    assertThat(outcome.assertNoViolation().ended()).hasSize(12);
  }

  @Test
  void rollingUpdateStartsTheSecondProtocolOnEveryMachine() {
    List<String> updated = new ArrayList<>();
    Protocol.Factory second =
        host -> {
          updated.add(host.self().address());
          return new ProductionProtocol(host);
        };

    Simulation.run(Scenario.ROLLING.schedule(1, SIZE), ProductionProtocol::new, second)
        .assertNoViolation();

    assertThat(updated).hasSize(SIZE).doesNotHaveDuplicates();
  }

  @Test
  void findsASecondMeshIfEachSideOfASplitRemovesTheOther() {
    Outcome outcome = Simulation.run(Scenario.SPLIT_LONG.schedule(1, SIZE), AutoDowning::new);

    assertThat(outcome.violations()).containsKey(Violation.SECOND_MESH);
  }

  @Test
  void findsAMeshThatNeverRecovers() {
    Protocol.Factory neverResumes =
        host ->
            new ProductionProtocol(host) {
              @Override
              public void resume() {}
            };
    Schedule outage = new Schedule("short outage", 1, SIZE).isolate(1).waitSeconds(6);

    assertThat(Simulation.run(outage, neverResumes).violations())
        .containsKey(Violation.NO_RECOVERY);
  }

  /** A process that ignores the lease, and downs every member that it cannot reach. */
  private static final class AutoDowning extends ProductionProtocol {

    AutoDowning(Host host) {
      super(host);
    }

    @Override
    public void onView(MembershipView view) {
      view.members().stream()
          .filter(member -> !member.reachable() && member.status() != MemberStatus.DOWN)
          .forEach(member -> host.timers().schedule(Duration.ZERO, () -> down(member.id())));
    }

    @Override
    public boolean mayStartCall() {
      return true;
    }

    @Override
    public void beforeStart(Runnable start) {
      start.run();
    }
  }
}
