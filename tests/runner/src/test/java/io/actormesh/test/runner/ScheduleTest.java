package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

  @Test
  void laneRunsLongestClassFirstAndFinishesOneJvmBeforeTheNext() {
    Schedule schedule = schedule("a/Short 3", "b/Medium 20", "a/Long 30", "b/Tiny 2");
    List<String> order = new ArrayList<>();
    for (List<TestClass> next = schedule.next(null);
        !next.isEmpty();
        next = schedule.next(next.get(0).jvm())) {
      order.add(next.get(0).label());
    }
    assertThat(order).containsExactly("a/Long", "a/Short", "b/Medium", "b/Tiny");
  }

  @Test
  void everyJvmGetsALaneBeforeTheBusiestGetsASecond() {
    Schedule schedule = schedule("a/A1 100", "a/A2 90", "a/A3 80", "b/B1 60");
    assertThat(Stream.generate(() -> schedule.next(null).get(0).label()).limit(3))
        .containsExactly("a/A1", "b/B1", "a/A2");
  }

  @Test
  void noSecondJvmStartsForLessWorkThanItsWarmUp() {
    Schedule schedule = schedule("a/First 5", "a/Second 4");
    TestClass first = schedule.next(null).get(0);
    assertThat(schedule.next(null)).isEmpty();
    assertThat(schedule.next(first.jvm())).map(TestClass::label).containsExactly("a/Second");
  }

  @Test
  void classWithoutRecordedDurationStillRuns() {
    Schedule schedule =
        Schedule.longestFirst(
            List.of(Fixtures.testClass("a/New")), Durations.parse(List.of(), "all"));
    assertThat(schedule.next(null)).map(TestClass::label).containsExactly("a/New");
  }

  @Test
  void oneLaneRunsAllClassesThatShareAMesh() {
    TestClass first = Fixtures.testClass("a/First", TestClass.SHARES_MESH);
    TestClass other = Fixtures.testClass("a/Other");
    TestClass last = Fixtures.testClass("a/Last", TestClass.SHARES_MESH);
    Schedule schedule =
        new Schedule(List.of(first, other, last), Durations.parse(List.of(), "all"));
    assertThat(schedule.next(null)).containsExactly(first, last);
    assertThat(schedule.next(first.jvm())).containsExactly(other);
  }

  @Test
  void waitingMeshLeavesTheQueueOnlyInTheFullSuite() {
    TestClass mesh = Fixtures.testClass("a/Mesh", TestClass.STARTS_JVMS);
    TestClass waiting =
        Fixtures.testClass("a/Waiting", TestClass.STARTS_JVMS, TestClass.MOSTLY_WAITS);
    Suite all = Suite.named("all", OptionalLong.empty());

    assertThat(Workload.of(waiting, all)).isEqualTo(Workload.WAITING);
    assertThat(Workload.of(waiting, Suite.named("ci", all.seed()))).isEqualTo(Workload.QUEUE);
    assertThat(Workload.of(mesh, all)).isEqualTo(Workload.QUEUE);
    assertThat(Workload.of(Fixtures.testClass("a/Unit"), all)).isEqualTo(Workload.LIGHT);
  }

  @Test
  void meshThatRunsAloneLeavesTheQueue() {
    TestClass mesh = Fixtures.testClass("a/Mesh", TestClass.STARTS_JVMS, TestClass.RUNS_ALONE);

    assertThat(Workload.of(mesh, Suite.named("ci", OptionalLong.empty())))
        .isEqualTo(Workload.ALONE);
  }

  private static Schedule schedule(String... durations) {
    return Schedule.longestFirst(
        Stream.of(durations).map(line -> Fixtures.testClass(line.split(" ", -1)[0])).toList(),
        Durations.parse(
            Stream.of(durations).map(line -> line.replace(" ", " all=")).toList(), "all"));
  }
}
