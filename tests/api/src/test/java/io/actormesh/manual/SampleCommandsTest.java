package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that a page builds each sample jar that it runs. A page cannot rely on an earlier build,
 * because {@code ./test} replaces these jars with ones that are not executable.
 */
class SampleCommandsTest {
  private static final Path ROOT = Path.of("..", "..");

  /** Matches the path of a sample's jar. Group 1 is the sample's folder. */
  private static final Pattern JAR = Pattern.compile("(samples/[\\w-]+)/target/[\\w-]+\\.jar");

  @Test
  void pagesBuildASampleBeforeTheyUseItsJar() throws IOException {
    List<String> built = new ArrayList<>();
    List<String> notBuilt = new ArrayList<>();
    for (Path page : JavaSnippetsTest.files(ROOT, ".md")) {
      String text = Files.readString(page);
      for (MatchResult jar : JAR.matcher(text).results().toList()) {
        Pattern build = Pattern.compile("(?m)^mvn .*" + jar.group(1) + "[ /].*package");
        boolean found = build.matcher(text).region(0, jar.start()).find();
        (found ? built : notBuilt).add(ROOT.relativize(page) + ": " + jar.group());
      }
    }

    assertThat(notBuilt).isEmpty();
    assertThat(built).isNotEmpty();
  }
}
