package io.actormesh.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that tests capture logs only with {@code CapturedLogs}. Test classes share a JVM, so an
 * appender that stays attached would affect later tests.
 */
class TestLogsTest {

  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern SKIPPED_DIRECTORY = Pattern.compile("target|node_modules|\\..*");
  private static final Pattern ATTACHES_APPENDER = Pattern.compile("(\\.|::)\\s*addAppender\\b");

  @Test
  void onlyCapturedLogsAttachesAnAppender() throws IOException {
    List<Path> attaching = new ArrayList<>();
    for (Path source : testSources(ROOT)) {
      if (ATTACHES_APPENDER.matcher(Files.readString(source)).find()) {
        attaching.add(ROOT.relativize(source));
      }
    }

    assertThat(attaching)
        .as("Capture logs with io.actormesh.test.CapturedLogs instead of attaching an appender")
        .containsExactly(
            Path.of("tests/support/src/main/java/io/actormesh/test/CapturedLogs.java"));
  }

  /** Lists sources, without entering directories that a concurrent build may be changing. */
  private static List<Path> testSources(Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        if (name.endsWith(".java")) {
          found.add(child);
        } else if (Files.isDirectory(child)
            && !SKIPPED_DIRECTORY.matcher(name).matches()
            && !isProductionCode(child)) {
          found.addAll(testSources(child));
        }
      }
    }
    return found;
  }

  /** The main sources of the modules in {@code tests} are fixtures, not production code. */
  private static boolean isProductionCode(Path directory) {
    return directory.endsWith("src/main/java") && !directory.startsWith(ROOT.resolve("tests"));
  }
}
