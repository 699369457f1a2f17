package io.actormesh.test.runner;

import static io.actormesh.test.runner.TestSources.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the repository's gate. It uses only recorded durations, so it passes on any machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GateTest {

  private static final long BUDGET_SECONDS = 2_800;

  /** The budget of the classes that run one after another, which is a lower bound for the run. */
  private static final long QUEUE_BUDGET_SECONDS = 850;

  private static final Pattern STARTS_JVMS = Pattern.compile("(?m)^@StartsJvms");
  private static final Pattern SLOW = Pattern.compile("(?m)^ *@(\\S+\\.)?Tag\\(.extended");
  private static final Pattern SOAK = Pattern.compile("(?m)^@Tag\\(.soak");
  private static final Pattern NAMED_TEST = Pattern.compile("`(\\S+/\\w+Test)`");

  private final Map<String, String> sources;
  private final Gate gate;
  private final Durations durations;

  GateTest() throws IOException {
    sources = TestSources.read();
    sources.values().removeIf(SOAK.asPredicate());
    gate = Gate.parse(Files.readString(ROOT.resolve(Gate.FILE)));
    durations = Durations.parse(Files.readAllLines(ROOT.resolve(Durations.FILE))).in(gate);
  }

  @Test
  void recordedDurationsFitTheBudget() {
    long total = seconds(sources.keySet());
    long queue = seconds(classesWith(STARTS_JVMS));
    System.out.printf("RESULT the gate has %d recorded seconds, %d in the queue%n", total, queue);

    assertThat(total)
        .as("The recorded seconds of the gate. Move a slow test out in %s", Gate.FILE)
        .isLessThanOrEqualTo(BUDGET_SECONDS);
    assertThat(queue)
        .as("The recorded seconds of the @StartsJvms classes. Move one out in %s", Gate.FILE)
        .isLessThanOrEqualTo(QUEUE_BUDGET_SECONDS);
  }

  @Test
  void everySlowClassHasARecord() {
    assertThat(classesWith(SLOW))
        .isNotEmpty()
        .filteredOn(label -> !durations.labels().contains(label))
        .as("Add the durations of these classes to %s", Durations.FILE)
        .isEmpty();
  }

  @Test
  void everyRecordNamesAClass() {
    assertThat(durations.labels())
        .filteredOn(label -> !sources.containsKey(label))
        .as("Rename or remove these classes in %s and %s", Durations.FILE, Gate.FILE)
        .isEmpty();
  }

  @Test
  void everyGuaranteeHasATestWithRealProcessesInTheGate() throws IOException {
    List<String> rows =
        Files.readAllLines(ROOT.resolve("CONTRIBUTING.md")).stream()
            .dropWhile(line -> !line.startsWith("| Guarantee |"))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .toList();

    assertThat(rows).isNotEmpty();
    List<String> withProcesses = classesWith(STARTS_JVMS);
    for (String row : rows) {
      assertThat(NAMED_TEST.matcher(row).results().map(test -> test.group(1)))
          .as(row)
          .allMatch(sources::containsKey, "exists")
          .allMatch(label -> !gate.casesOf(label).names().isEmpty(), "runs in the gate")
          .anyMatch(withProcesses::contains, "has @StartsJvms");
    }
  }

  @Test
  void entryContinuesOnIndentedLines() {
    Gate parsed = Gate.parse("# A comment\na/BTest 7 first # why\n  second[1,3]\n\na/CTest 0\n");

    assertThat(parsed.casesOf("a/BTest").invocations())
        .isEqualTo(Map.of("first", List.of(), "second", List.of("1", "3")));
    assertThat(parsed.casesOf("a/DTest")).isEqualTo(Cases.ALL);
    assertThat(parsed.includes(Fixtures.testClass("a/CTest", TestClass.EXTENDED))).isFalse();
    assertThat(parsed.includes(Fixtures.testClass("a/CTest"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a/BTest first", "a/BTest 1\na/BTest 2", "a/BTest 1 x[0]", "a/BTest 1 * x"})
  void invalidEntryIsRejected(String text) {
    assertThatThrownBy(() -> Gate.parse(text)).hasMessageContaining("expected:");
  }

  @Test
  void slowMachineRecordsOnTheSameScale() {
    Map<TestClass, ClassResult> results =
        Map.of(
            Fixtures.testClass("a/OldTest"), ClassResult.failed("", Duration.ofSeconds(200)),
            Fixtures.testClass("a/NewTest"), ClassResult.failed("", Duration.ofSeconds(60)));

    assertThat(Durations.parse(List.of("a/OldTest 100")).format(results))
        .containsExactly("a/NewTest 30", "a/OldTest 100");
  }

  private List<String> classesWith(Pattern annotation) {
    return sources.entrySet().stream()
        .filter(each -> annotation.matcher(each.getValue()).find())
        .map(Map.Entry::getKey)
        .toList();
  }

  private long seconds(Collection<String> labels) {
    return labels.stream().map(durations::of).reduce(Duration.ZERO, Duration::plus).toSeconds();
  }
}
