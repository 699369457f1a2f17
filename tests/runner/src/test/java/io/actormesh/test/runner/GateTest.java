package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.selection.TestSource;
import io.actormesh.test.selection.TestSources;
import io.actormesh.test.selection.Tiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks the repository's gate. It uses only recorded durations, so it passes on any machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GateTest {

  private static final long BUDGET_SECONDS = 3_200;

  /** The budget of the classes that run one after another, which is a lower bound for the run. */
  private static final long QUEUE_BUDGET_SECONDS = 1_050;

  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern STARTS_JVMS = Pattern.compile("(?m)^@StartsJvms");
  private static final Pattern NAMED_TEST = Pattern.compile("`(\\S+/\\w+Test)`");

  private final TestSources sources;
  private final List<TestSource> tests;
  private final List<TestSource> gate;
  private final Durations durations;

  GateTest() throws IOException {
    sources = TestSources.read(ROOT);
    tests = sources.testsMatching("Test$");
    gate = tests.stream().filter(test -> sources.isIn("ci", test)).toList();
    durations = Durations.parse(Files.readAllLines(ROOT.resolve(Durations.FILE)), "ci");
  }

  @Test
  void recordedDurationsFitTheBudget() {
    long total = seconds(labels(gate.stream()));
    long queue = seconds(classesWithProcesses());
    System.out.printf("RESULT the gate has %d recorded seconds, %d in the queue%n", total, queue);

    assertThat(total)
        .as("The recorded seconds of the gate. Tag a slow test 'full'")
        .isLessThanOrEqualTo(BUDGET_SECONDS);
    assertThat(queue)
        .as("The recorded seconds of the @StartsJvms classes. Tag one of their tests 'full'")
        .isLessThanOrEqualTo(QUEUE_BUDGET_SECONDS);
  }

  @Test
  void everySlowClassHasARecord() {
    assertThat(gate)
        .filteredOn(test -> sources.tags(test).contains(Tiers.EXTENDED))
        .extracting(TestSource::label)
        .isNotEmpty()
        .filteredOn(label -> !durations.has(label))
        .as("Run ./test --ci --record --only=<class> for these classes")
        .isEmpty();
  }

  /** A misspelled tier would put a slow test into the quick suite. */
  @Test
  void everyTagOfATestNamesATier() {
    for (TestSource test : tests) {
      assertThat(sources.tags(test))
          .as("The tags of %s", test.path())
          .isSubsetOf(Tiers.EXTENDED, Tiers.FULL, Tiers.RELEASE, Tiers.SOAK);
    }
  }

  @Test
  void gateRunsTheQuickStartAndTheProjectOfTheGuide() {
    assertThat(labels(gate.stream()))
        .contains("consumer-tests/StartAProjectTest", "consumer-tests/HotelTest");
  }

  @Test
  void everyGuaranteeHasATestWithRealProcessesInTheGate() throws IOException {
    List<String> rows =
        Files.readAllLines(ROOT.resolve("tests/README.md")).stream()
            .dropWhile(line -> !line.startsWith("| Guarantee |"))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .toList();

    assertThat(rows).isNotEmpty();
    List<String> withProcesses = classesWithProcesses();
    List<String> inGate = labels(gate.stream());
    for (String row : rows) {
      assertThat(NAMED_TEST.matcher(row).results().map(test -> test.group(1)))
          .as(row)
          .allMatch(inGate::contains, "runs in the gate")
          .anyMatch(withProcesses::contains, "has @StartsJvms");
    }
  }

  private List<String> classesWithProcesses() {
    return labels(gate.stream().filter(test -> STARTS_JVMS.matcher(test.text()).find()));
  }

  private static List<String> labels(Stream<TestSource> tests) {
    return tests.map(TestSource::label).distinct().toList();
  }

  private long seconds(Collection<String> labels) {
    return labels.stream().map(durations::of).reduce(Duration.ZERO, Duration::plus).toSeconds();
  }
}
