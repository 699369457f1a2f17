package io.actormesh.test.runner;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @Test
  void eachSuiteHasItsOwnDuration() {
    List<String> lines = List.of("a/PartTest all=70 ci=7", "a/FullTest all=5");

    assertThat(Durations.parse(lines, "all").of("a/PartTest")).hasSeconds(70);
    assertThat(Durations.parse(lines, "ci").of("a/PartTest")).hasSeconds(7);
    assertThat(Durations.parse(lines, "ci").has("a/FullTest")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/BTest", "a/BTest 3", "a/BTest ci=1\na/BTest all=2", "a/BTest ci=3 s"})
  void invalidLineIsRejected(String text) {
    assertThatThrownBy(() -> Durations.parse(text.lines().toList(), "ci"))
        .hasMessageContainingAll("a/BTest", "expected:");
  }

  @Test
  void updateKeepsOtherSuitesAndClassesButDropsDeletedClasses() {
    Durations durations =
        Durations.parse(List.of("a/ATest all=70 ci=7", "a/BTest ci=4", "a/GoneTest ci=9"), "ci");

    assertThat(
            durations.update(
                Map.of("a/ATest", ofSeconds(3), "a/NewTest", ofSeconds(12)),
                Set.of(),
                Set.of("a/ATest", "a/BTest", "a/NewTest")))
        .containsExactly("a/ATest all=70 ci=3", "a/BTest ci=4", "a/NewTest ci=12");
  }

  @Test
  void fastClassIsRecordedOnlyIfItHasSlowTests() {
    Map<String, Duration> measured = Map.of("a/ATest", ofMillis(90), "a/TaggedTest", ofMillis(90));

    assertThat(
            Durations.parse(List.of("a/ATest ci=7"), "ci")
                .update(measured, Set.of("a/TaggedTest"), measured.keySet()))
        .containsExactly("a/TaggedTest ci=1");
  }

  @Test
  void slowMachineRecordsOnTheSameScaleAndShowsAClassThatBecameFaster() {
    List<String> lines = new ArrayList<>(List.of("a/FasterTest ci=1000"));
    Map<String, Duration> measured = new HashMap<>(Map.of("a/FasterTest", ofSeconds(60)));
    for (int number = 0; number < 10; number++) {
      lines.add("b/Same" + number + " ci=10");
      measured.put("b/Same" + number, ofSeconds(20));
    }

    assertThat(Durations.parse(lines, "ci").update(measured, Set.of(), measured.keySet()))
        .contains("a/FasterTest ci=30", "b/Same0 ci=10");
  }
}
