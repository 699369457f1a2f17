package io.actormesh.consumers;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.EarlierRelease;
import io.actormesh.test.Needs;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tests of the samples and the template of the previous release, against the libraries of
 * this build, with only the upgrade steps of the changelog. They detect a change in behavior that
 * keeps every signature.
 *
 * <p>No test is excluded. Exclude one only if it asserts a fault that has been corrected, and list
 * it here with that fault.
 */
@Tag("release")
@Needs({"node_grpc", "node_http"})
@StartsJvms
class PreviousReleaseProgramsTest {

  private static final String RELEASE_VERSION = "0.1.0-SNAPSHOT";
  private static final String BOM = "tools/bom/pom.xml";
  private static final String TESTS_PASSED =
      "Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0";
  private static final List<String> SAMPLES =
      List.of(
          "greeter",
          "storefront",
          "feed",
          "gallery",
          "conduit",
          "resilience",
          "overload",
          "pipeline",
          "polyglot",
          "mcp",
          "webhooks");

  @Test
  @UsesRelease
  void samplesPassTheirTests(EarlierRelease release, @TempDir Path folder) throws IOException {
    MavenProject sources = MavenProject.copy(release.sources(), folder);
    // An application upgrades by importing the new BOM.
    Files.copy(Path.of("../..", BOM), sources.file(BOM), REPLACE_EXISTING);

    // Maven takes the modules that are not listed, which are the libraries, from the repository.
    String output =
        sources.build(
            "test",
            "--fail-at-end",
            "--projects=tests/support,samples/" + String.join(",samples/", SAMPLES),
            "-Pbasic",
            "-Dtest.excludedGroups=soak",
            "-Denforcer.skip",
            // A deprecation breaks no program, but the samples treat warnings as errors.
            "-Dxlint=-Xlint:none");

    assertThat(SAMPLES)
        .allSatisfy(
            sample ->
                assertThat(output)
                    .containsPattern(TESTS_PASSED + ".* in io.actormesh.samples." + sample));
    assertThat(sources.file("runtime/node/target")).doesNotExist();
  }

  @Test
  @UsesRelease
  void springSamplePassesItsTests(EarlierRelease release, @TempDir Path folder) {
    assertTestsPass(
        MavenProject.copy(release.sources().resolve("samples/spring-boot"), folder),
        RELEASE_VERSION);
  }

  @Test
  @UsesRelease
  void projectFromTheTemplatePassesItsTests(EarlierRelease release, @TempDir Path folder)
      throws Exception {
    // Only the template exists in this version, so the project cannot use the release's libraries.
    String version = "0.0.0-" + release.commit();
    MavenProject.copy(release.sources(), folder.resolve("release"))
        .build(
            "install",
            "-Dquick",
            "-Drevision=" + version,
            "--projects=tools/archetype",
            "--also-make");
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run(StartAProjectTest.generateCommand().replace(BuiltRepository.version(), version));
    }

    assertTestsPass(new MavenProject(folder.resolve("hello")), version);
  }

  private static void assertTestsPass(MavenProject project, String version) {
    String property = "<actormesh.version>";
    project.replace("pom.xml", property + version, property + BuiltRepository.version());
    String output = project.build("test", "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    assertThat(output).containsPattern(TESTS_PASSED);
  }
}
