package io.actormesh.test.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans runs of this repository's own tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BuildPlanTest {

  private static final Path ROOT = Path.of("..", "..");

  private static final Pattern CHECKS_PROGRAM = Pattern.compile("Prerequisites\\.require\\(");

  /** The classes that need the Git history, a resource limit or a file that Maven provides. */
  private static final Set<String> NOT_INSTALLABLE =
      Set.of(
          "test-support/ReleaseExtension",
          "ingress/IdleConnectionsTest",
          "runtime/StartupCacheTest",
          "integration-tests/GeneratedClientsTest",
          "integration-tests/ShippedMeshctlTest");

  private final TestSources sources;

  BuildPlanTest() throws IOException {
    sources = TestSources.read(ROOT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PostgresViewTest",
        "durable-tests/PostgresView",
        "views",
        "io.actormesh.durable.views",
        "tests/durable/src/test/java/io/actormesh/durable/views/",
        "./tests/durable/src/test/java/io/actormesh/durable/views"
      })
  void classPackageAndFolderSelectOnlyTheirModuleAndTheirPrograms(String only) {
    assertThat(BuildPlan.of(sources, "all", only))
        .isEqualTo(new BuildPlan(Set.of("tests/durable"), Set.of("postgresql"), 0));
  }

  @ParameterizedTest
  @CsvSource({"all, H2ViewTest", "all, /SubsettingTest", "basic, ReleasedDataTest"})
  void testsWithoutAServerNeedNoProgram(String suite, String only) {
    assertThat(BuildPlan.of(sources, suite, only).programs()).isEmpty();
  }

  @Test
  void programsOfHelpersAreNeeded() {
    assertThat(BuildPlan.of(sources, "all", "PgBouncerTest").programs())
        .containsExactly("pgbouncer", "postgresql");
  }

  @Test
  void releaseCheckSelectsClassesWithItsTagOnTheClassOrOnAMethod() {
    assertThat(
            BuildPlan.of(sources, "release", "KeycloakTest|KotlinProjectTest|RoundRobinTest")
                .modules())
        .containsExactly("tests/consumer", "tests/multi-jvm");
  }

  @Test
  void omittedSlowTestsAreCounted() {
    assertThat(BuildPlan.of(sources, "basic", "ReleasedDataTest|H2ViewTest").incomplete())
        .isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "basic, NoSuchTest, No test class matches 'NoSuchTest'",
    "basic, Subsetting(, Invalid --only: 'Subsetting('",
    "basic, PostgresViewTest, Pass --all",
    "ci, H2ViewTest, Pass --all",
    "all, KeycloakTest, Pass --release",
    "release, RoundRobinTest, Pass --all",
    "all, AgedNodeTest, Pass --soak"
  })
  void emptySelectionIsRejectedWithItsFix(String suite, String only, String message) {
    assertThatThrownBy(() -> BuildPlan.of(sources, suite, only)).hasMessageContaining(message);
  }

  @Test
  void everyClassThatChecksForAProgramDeclaresIt() {
    assertThat(sources.all())
        .filteredOn(source -> CHECKS_PROGRAM.matcher(source.text()).find())
        .isNotEmpty()
        .filteredOn(source -> source.programs().isEmpty())
        .extracting(TestSource::label)
        .as("Annotate these classes with @Needs, so that ./test --only provides their programs")
        .isSubsetOf(NOT_INSTALLABLE);
  }

  @Test
  void everyDeclaredProgramCanBeInstalled() throws IOException {
    String functions = Files.readString(ROOT.resolve("build-config/test-tools.sh"));

    assertThat(sources.programs(sources.all()))
        .isNotEmpty()
        .filteredOn(program -> !functions.contains("\nneed_" + program + "() "))
        .as("The values of @Needs without a need_ function in build-config/test-tools.sh")
        .isEmpty();
  }
}
