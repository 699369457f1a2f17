package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

  @Test
  void laneRunsLongestClassFirstAndFinishesOneJvmBeforeTheNext() {
    Schedule schedule = schedule("a/Short 3", "b/Medium 20", "a/Long 30", "b/Tiny 2");
    List<String> order = new ArrayList<>();
    for (Optional<TestClass> next = schedule.next(null);
        next.isPresent();
        next = schedule.next(next.get().jvm())) {
      order.add(next.get().label());
    }
    assertThat(order).containsExactly("a/Long", "a/Short", "b/Medium", "b/Tiny");
  }

  @Test
  void lanesAreDividedInProportionToTheWorkOfEachJvm() {
    Schedule schedule = schedule("a/A1 100", "a/A2 90", "a/A3 80", "b/B1 60");
    assertThat(Stream.generate(() -> schedule.next(null).orElseThrow().label()).limit(3))
        .containsExactly("a/A1", "a/A2", "b/B1");
  }

  @Test
  void noSecondJvmStartsForLessWorkThanItsWarmUp() {
    Schedule schedule = schedule("a/First 5", "a/Second 4");
    TestClass first = schedule.next(null).orElseThrow();
    assertThat(schedule.next(null)).isEmpty();
    assertThat(schedule.next(first.jvm()).map(TestClass::label)).contains("a/Second");
  }

  @Test
  void classWithoutRecordedDurationStillRuns() {
    Schedule schedule =
        Schedule.longestFirst(List.of(Fixtures.testClass("a/New")), Durations.parse(List.of()));
    assertThat(schedule.next(null).map(TestClass::label)).contains("a/New");
  }

  @Test
  void invalidDurationIsReportedWithItsLine() {
    assertThatThrownBy(() -> schedule("a/Slow 3 s")).hasMessageContaining("a/Slow 3 s");
  }

  private static Schedule schedule(String... durations) {
    return Schedule.longestFirst(
        Stream.of(durations).map(line -> Fixtures.testClass(line.split(" ", -1)[0])).toList(),
        Durations.parse(List.of(durations)));
  }
}
