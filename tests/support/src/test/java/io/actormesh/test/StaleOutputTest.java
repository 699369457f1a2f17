package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which output {@code ./test} deletes before it lets Maven compile the changes. */
class StaleOutputTest {

  private static final Path SCRIPTS = Path.of("..", "..", "build-config").toAbsolutePath();

  private static final String MAIN = "group/a/target/classes/A.class";
  private static final String TESTS = "group/a/target/test-classes/ATest.class";
  private static final String OTHER = "b/target/classes/B.class";
  private static final List<String> OUTPUT = List.of(MAIN, TESTS, OTHER);

  @TempDir Path root;

  @BeforeEach
  void buildProject() throws Exception {
    write(".mvn/jvm.config", "");
    write("pom.xml", "<module>group</module>\n<module>b</module>");
    write("group/pom.xml", "<module>a</module>");
    for (String file :
        List.of(
            "group/a/pom.xml",
            "group/a/src/main/java/A.java",
            "group/a/src/main/resources/a file.conf",
            "group/a/src/test/java/ATest.java",
            "b/pom.xml",
            "b/src/main/java/B.java")) {
      write(file, "");
    }
    assertThat(remainingOutput()).isEmpty();
    for (String file : OUTPUT) {
      write(file, "");
    }
  }

  @Test
  void changedAndNewSourcesAreLeftToMaven() throws Exception {
    write("group/a/src/main/java/A.java", "class A {}");
    write("group/a/src/main/java/New.java", "");

    assertThat(remainingOutput()).isEqualTo(OUTPUT);
  }

  @Test
  void deletedClassCleansItsModule() throws Exception {
    Files.delete(root.resolve("b/src/main/java/B.java"));

    assertThat(remainingOutput()).containsExactly(MAIN, TESTS);
  }

  @Test
  void deletedResourceCleansItsModule() throws Exception {
    Files.delete(root.resolve("group/a/src/main/resources/a file.conf"));

    assertThat(remainingOutput()).containsExactly(OTHER);
  }

  @Test
  void deletedTestCleansOnlyTheTestsOfItsModule() throws Exception {
    Files.delete(root.resolve("group/a/src/test/java/ATest.java"));

    assertThat(remainingOutput()).containsExactly(MAIN, OTHER);
  }

  @Test
  void changedPomCleansAllModules() throws Exception {
    write("group/a/pom.xml", "<dependency/>");

    assertThat(remainingOutput()).isEmpty();
  }

  @Test
  void outputOfAnUnknownBuildIsDeleted() throws Exception {
    Files.delete(root.resolve("target/build-inputs.txt"));

    assertThat(remainingOutput()).isEmpty();
  }

  private List<String> remainingOutput() {
    String script =
        "set -euo pipefail; . \"$0/needs.sh\"; . \"$0/test-build.sh\"; remove_stale_output";
    Program.of("bash", "-c", script, SCRIPTS.toString()).in(root).run().assertSuccess();
    return OUTPUT.stream().filter(file -> Files.exists(root.resolve(file))).toList();
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
