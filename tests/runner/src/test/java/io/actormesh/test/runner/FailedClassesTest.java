package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedClassesTest {

  private static final TestClass A = Fixtures.testClass("m/ATest");
  private static final TestClass B = Fixtures.testClass("m/BTest");

  @TempDir Path folder;

  @Test
  void failureIsRecordedBeforeTheRunEnds() throws IOException {
    FailedClasses run = start(A, B);
    run.add(A, false);
    run.add(B, true);

    assertThat(recorded()).containsExactly("all 7", B.name());
  }

  @Test
  void interruptedRepetitionKeepsTheClassesThatItDidNotReach() throws IOException {
    FailedClasses first = start(A, B);
    first.add(A, true);
    first.add(B, true);

    start(A, B).add(A, false);

    assertThat(recorded()).containsExactly("all 7", B.name());
  }

  @Test
  void runOfOtherClassesReplacesTheRecord() throws IOException {
    start(A).add(A, true);

    start(B).add(B, false);

    assertThat(recorded()).containsExactly("all 7");
  }

  private FailedClasses start(TestClass... classes) throws IOException {
    return new FailedClasses(folder.resolve("failed.txt"), "all 7", List.of(classes));
  }

  private List<String> recorded() throws IOException {
    return Files.readAllLines(folder.resolve("failed.txt"));
  }
}
