package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stages a release of the last commit, and starts a project from it. */
@Tag("extended")
class StagedReleaseTest {

  /** A version that no other artifact in the repository has. */
  private static final String VERSION = "0.0.1-Trial";

  private static final Path SCRIPT = Path.of("../../build-config/release").toAbsolutePath();

  @ParameterizedTest
  @CsvSource({"all, release", "release, all"})
  void commitThatHasPassedOnlyOneSuiteIsRefused(String passed, String missing, @TempDir Path folder)
      throws Exception {
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run(
          "mkdir -p actormesh/passed-runs && touch actormesh/passed-runs/$(git -C '%s' rev-parse HEAD)-%s"
              .formatted(SCRIPT.getParent(), passed));

      String output =
          terminal.run(
              "XDG_CACHE_HOME=$PWD '%s' %s staged || echo code $?".formatted(SCRIPT, VERSION));

      assertThat(output).contains("has not passed CI=true ./test --" + missing, "code 2");
      assertThat(folder.resolve("staged")).doesNotExist();
    }
  }

  @Tag("release")
  @Test
  @Timeout(value = 28, unit = TimeUnit.MINUTES)
  void quickStartWorksWithAStagedRelease(@TempDir Path folder) throws Exception {
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run("'%s' --trial %s staged".formatted(SCRIPT, VERSION), Duration.ofMinutes(22));
      terminal.run("(cd staged && sha256sum -c --quiet SHA256SUMS)");
      terminal.run(
          "cp -R staged/repository/io/actormesh '%s/io'".formatted(BuiltRepository.directory()));

      terminal.run(StartAProjectTest.generateCommand().replace(BuiltRepository.version(), VERSION));
      terminal.run("cd hello && mvn -B -q package");
      terminal.start("java -jar target/hello.jar");

      assertThat(terminal.folder().resolve("pom.xml")).content().contains(VERSION);
      assertThat(terminal.run("curl -s localhost:8080/greet/Ann")).contains("Hello, Ann!");
      assertThat(terminal.run("../staged/bin/meshctl --version")).contains(VERSION);
    }
  }
}
