package io.actormesh.membership.simulation;

import static io.actormesh.membership.simulation.ProductionProtocol.TERMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates nodes that run the application's own Pekko singletons, which have no lease. */
class UnleasedWorkTest {

  private static final String DOWNS_ITSELF = "gives up its Pekko singleton";
  private static final String DOWNS_PEER = "downs the host of a Pekko singleton";

  /** The default of {@code down-removal-margin}, after which Pekko starts another singleton. */
  private static final long REMOVAL_MARGIN = TERMS.acceptablePause() + TERMS.shutdownAfter();

  @ParameterizedTest
  @ValueSource(longs = {0, 1_000, 3_000, 7_000})
  void nodeThatIsIsolatedAfterStarvationExitsWithinTheRemovalMargin(long backlogMillis) {
    for (long seed : Simulation.seeds(5)) {
      Schedule schedule = new Schedule("starvation, then a partition", seed, 3).mayEnd(1);
      schedule.starve(backlogMillis, 1, 2, 3).waitSeconds(60);
      schedule.isolate(1).starve(0, 1, 2, 3).waitSeconds(150);

      Outcome outcome = Simulation.run(schedule, SingletonHost::new).assertNoViolation();

      long lateBy = outcome.trace().timeOf(DOWNS_ITSELF) - outcome.trace().timeOf(DOWNS_PEER);
      assertThat(lateBy).as("%s", outcome).isLessThan(REMOVAL_MARGIN);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"QUOTA", "QUOTA_ALL"})
  void starvationEndsNoHealthyNode(Scenario scenario) {
    for (long seed : Simulation.seeds(5)) {
      Simulation.run(scenario.schedule(seed, 5), SingletonHost::new).assertNoViolation();
    }
  }

  private static final class SingletonHost extends ProductionProtocol {

    SingletonHost(Host host) {
      super(host);
    }

    @Override
    public boolean runsUnleasedWork() {
      return true;
    }

    @Override
    public Optional<String> reasonToExit() {
      return Optional.of("it runs a Pekko singleton");
    }

    @Override
    public void down(NodeId member) {
      host.trace(member.equals(host.self()) ? DOWNS_ITSELF : DOWNS_PEER);
      super.down(member);
    }
  }
}
