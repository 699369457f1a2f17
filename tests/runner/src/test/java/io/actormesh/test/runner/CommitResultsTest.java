package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each call of {@link #open} stands for a new run, which shares only files with the others. */
class CommitResultsTest {

  private static final ClassResult PASS = passWithSkips();
  private static final ClassResult FAILURE = ClassResult.failed("race:\n\tlost", Duration.ZERO);

  private final TestClass first = Fixtures.testClass("a/FirstTest");
  private final TestClass second = Fixtures.testClass("a/SecondTest");
  private final TestClass third = Fixtures.testClass("a/ThirdTest");
  private final List<TestClass> classes = List.of(first, second, third);

  @TempDir Path directory;
  private boolean unchanged = true;
  private boolean ci;

  @Test
  void runAfterAnInterruptionHasOnlyTheFailedAndTheUnfinishedClasses() throws IOException {
    CommitResults interrupted = open("all");
    assertThat(interrupted.remaining(classes)).isEqualTo(classes);
    interrupted.add(first, PASS);
    interrupted.add(second, FAILURE);

    assertThat(open("all").remaining(classes)).containsExactly(second, third);
    assertThat(open("all").saveRepeats()).isEmpty();
  }

  @Test
  void passCountsOnlyForItsPhaseAndItsPackage() throws IOException {
    TestClass namesake = new TestClass(first.module(), "other.FirstTest", first.jvm(), Set.of());
    open("all").add(first, PASS);

    assertThat(open("pekko").remaining(classes)).isEqualTo(classes);
    assertThat(open("all").remaining(List.of(first, namesake))).containsExactly(namesake);
  }

  @Test
  void laterFailureRevokesAPass() throws IOException {
    open("all").add(first, PASS);
    open("all").add(first, FAILURE);

    assertThat(open("all").remaining(classes)).contains(first);
  }

  @Test
  void repeatsOfAllPhasesAreListedAndSaved() throws IOException {
    open("all").add(first, FAILURE);
    open("all").add(first, PASS);
    open("all").add(second, PASS);
    open("pekko").add(second, FAILURE);
    open("pekko").add(second, PASS);

    assertThat(open("jdk").saveRepeats())
        .containsExactly(
            "a/com.example.FirstTest (all): race: lost",
            "a/com.example.SecondTest (pekko): race: lost")
        .isEqualTo(Files.readAllLines(directory.resolve("repeats.txt")));
  }

  @Test
  void classThatMayLackAProgramHasNotPassed() throws IOException {
    open("all").add(first, passWithSkips("Missing prerequisite: Consul"));
    open("all").add(second, passWithSkips("H2 has no replicas"));
    ci = true;
    open("all").add(third, passWithSkips("Missing prerequisite: user namespaces"));

    assertThat(open("all").remaining(classes)).containsExactly(first);
  }

  @Test
  void resultsAreIgnoredWhileTheWorkTreeDiffers() throws IOException {
    CommitResults results = open("all");
    results.add(first, PASS);
    unchanged = false;
    results.add(first, FAILURE);
    results.add(second, PASS);

    assertThat(open("all").remaining(classes)).containsExactly(second, third);
  }

  private CommitResults open(String phase) throws IOException {
    return new CommitResults(directory, phase, ci, () -> unchanged);
  }

  private static ClassResult passWithSkips(String... reasons) {
    return new ClassResult(1, List.of(), List.of(reasons), Duration.ZERO);
  }
}
