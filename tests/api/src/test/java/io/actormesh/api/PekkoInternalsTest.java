package io.actormesh.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.actormesh.runtime.config.PekkoAssumptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.Version;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that only the classes that the manual lists use Pekko's internal API. */
@Tag("extended")
class PekkoInternalsTest {
  /**
   * Internal classes that hold the static methods of a public companion or that directives return.
   */
  private static final Set<String> PUBLIC_IN_JAVA = Set.of("ShardRegion", "RouteAdapter");

  private static final Path PAGE = Path.of("../../runtime/pekko-internals.md");

  @Test
  void onlyListedClassesUsePekkoInternals() throws IOException {
    String page = Files.readString(PAGE);
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClasses classes :
        List.of(
            ApiBoundary.LIBRARY, new ClassFileImporter().importPackages("io.actormesh.state"))) {
      for (JavaClass type : classes) {
        internalsUsedBy(type)
            .forEach(
                used ->
                    uses.computeIfAbsent(outermostName(type), name -> new TreeSet<>()).add(used));
      }
    }
    assertThat(uses).containsKey("PekkoInternals");

    uses.keySet().removeIf(name -> page.contains("| `" + name + "` |"));

    assertThat(uses)
        .as("Use public Pekko API, or replace a class in runtime/pekko-internals.md")
        .isEmpty();
  }

  @Test
  void shippedVersionIsTheTestedOne() {
    assertThat(PekkoAssumptions.check(Version.current(), getClass().getClassLoader())).isEmpty();
  }

  @Test
  void otherVersionWithAllInternalsIsReportedAsUntested() {
    assertThat(PekkoAssumptions.check("9.0.0", getClass().getClassLoader()).orElseThrow().problem())
        .isEqualTo("Pekko 9.0.0 has not been tested with Actormesh");
  }

  @Test
  void listOfClassesDoesNotGrow() throws IOException {
    assertThat(Files.readAllLines(PAGE))
        .filteredOn(line -> line.startsWith("| `"))
        .as("Remove one use of Pekko's internals before you add another")
        .hasSizeLessThanOrEqualTo(25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.7.0", "9.0.0"})
  void missingInternalsAreNamed(String version) {
    ClassLoader withoutPekko = ClassLoader.getPlatformClassLoader();

    assertThat(PekkoAssumptions.check(version, withoutPekko).orElseThrow().problem())
        .contains("lacks internals", "RestartSupervisor")
        .doesNotContain("persistence");
  }

  private static Stream<String> internalsUsedBy(JavaClass type) {
    return Stream.concat(
        type.getDirectDependenciesFromSelf().stream()
            .map(Dependency::getTargetClass)
            .filter(PekkoInternalsTest::isInternal)
            .map(JavaClass::getName),
        type.getAccessesFromSelf().stream()
            .map(access -> access.getTarget())
            .filter(PekkoInternalsTest::isMarked)
            .map(target -> target.getFullName()));
  }

  private static boolean isInternal(JavaClass type) {
    return type.getName().matches("org\\.apache\\.pekko\\.(.*\\.)?(internal|impl)\\..*")
        || (isMarked(type) && !PUBLIC_IN_JAVA.contains(type.getSimpleName()));
  }

  private static boolean isMarked(CanBeAnnotated element) {
    return element.isAnnotatedWith("org.apache.pekko.annotation.InternalApi")
        || element.isAnnotatedWith("org.apache.pekko.annotation.InternalStableApi");
  }

  private static String outermostName(JavaClass type) {
    return type.getEnclosingClass()
        .map(PekkoInternalsTest::outermostName)
        .orElse(type.getSimpleName());
  }
}
