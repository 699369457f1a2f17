package io.actormesh.it.checker;

import static io.actormesh.it.checker.Schedule.FULL_ROUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

/** Tests the order of the faults, and the report of a run. */
class ScheduleTest {

  @Test
  void seedRepeatsAnOrderOfAllFaults() {
    List<Fault> faults = Schedule.faults(FULL_ROUND, 1, 7);

    assertThat(faults)
        .containsExactlyInAnyOrder(Fault.values())
        .startsWith(Fault.UPDATE)
        .endsWith(Fault.ROLLBACK)
        .isEqualTo(Schedule.faults(FULL_ROUND, 1, 7))
        .isNotEqualTo(Schedule.faults(FULL_ROUND, 1, 8));
  }

  @Test
  void restoreProvidesAStandbyBetweenTwoFailovers() {
    for (long seed = 0; seed < 20; seed++) {
      assertThat(Schedule.faults(FULL_ROUND, 2, seed))
          .filteredOn(fault -> fault == Fault.FAILOVER || fault == Fault.RESTORE)
          .containsExactly(Fault.FAILOVER, Fault.RESTORE, Fault.FAILOVER, Fault.RESTORE);
    }
  }

  @Test
  void failedVerdictHidesNoOtherAndNamesTheSeed() throws Throwable {
    Verdicts verdicts = new Verdicts();
    verdicts.verify("a", () -> List.of("w1 is missing"));
    verdicts.verify("b", List::of);
    verdicts.verify("a", List::of);

    List<DynamicTest> tests = verdicts.tests(new Schedule(4711, List.of(), 1, Duration.ZERO));

    assertThat(tests).extracting(DynamicTest::getDisplayName).containsExactly("a", "b");
    assertThatThrownBy(tests.get(0).getExecutable()::execute)
        .hasMessageContainingAll("w1 is missing", "seed=4711");
    tests.get(1).getExecutable().execute();
  }
}
