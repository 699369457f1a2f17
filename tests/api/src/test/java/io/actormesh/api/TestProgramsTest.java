package io.actormesh.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that tests start processes only with {@code Program}, whose waits all have a timeout. */
class TestProgramsTest {

  private static final Path ROOT = Path.of("../..");

  private static final Pattern TEST_SOURCE =
      Pattern.compile("(tests/support/|.*/src/(test|fixtures)/java/).*\\.java");

  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "new\\s+(java\\.lang\\.)?ProcessBuilder\\b|getRuntime\\(\\)\\s*\\.exec\\b"
              + "|\\.waitFor\\(\\s*\\)");

  private static final Set<String> EXEMPT =
      Set.of(
          "tests/support/src/main/java/io/actormesh/test/Program.java",
          "tests/api/src/test/java/io/actormesh/api/TestProgramsTest.java");

  @Test
  void testsStartProcessesOnlyWithProgram() throws IOException {
    List<String> sources = testSources(ROOT);
    assertThat(sources).containsAll(EXEMPT);

    List<String> violations = new ArrayList<>();
    for (String source : sources) {
      if (!EXEMPT.contains(source)) {
        FORBIDDEN
            .matcher(Files.readString(ROOT.resolve(source)))
            .results()
            .forEach(match -> violations.add(source + ": " + match.group()));
      }
    }

    assertThat(violations)
        .as("Start and await processes with io.actormesh.test.Program, which has a timeout")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          new ProcessBuilder(command)           | true
          new java.lang.ProcessBuilder(command) | true
          Runtime.getRuntime().exec(command)    | true
          process.waitFor()                     | true
          process.waitFor(1, SECONDS)           | false
          Runtime.getRuntime().maxMemory()      | false
          """)
  void recognizesForbiddenCalls(String code, boolean forbidden) {
    assertThat(FORBIDDEN.matcher(code).find()).isEqualTo(forbidden);
  }

  /** Skips the build output without entering it, because other tests write to it concurrently. */
  private static List<String> testSources(Path directory) throws IOException {
    List<String> sources = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String path = ROOT.relativize(entry).toString();
        if (TEST_SOURCE.matcher(path).matches()) {
          sources.add(path);
        } else if (Files.isDirectory(entry)
            && !entry.getFileName().toString().matches("target|node_modules|\\..*")) {
          sources.addAll(testSources(entry));
        }
      }
    }
    return sources;
  }
}
