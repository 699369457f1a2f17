package io.actormesh.api;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a new public type cannot break a program that uses wildcard imports. A simple name is
 * ambiguous if two imported packages contain it. Internal types count too, because the compiler
 * imports every public type.
 */
@Tag("extended")
class WildcardImportTest {

  private static final Path CONFIG = Path.of("../../build-config");

  private static Set<String> publicTypes;
  private static ImportedNames names;

  @BeforeAll
  static void findTypes() throws IOException {
    Set<String> packages =
        Files.readAllLines(CONFIG.resolve("api.txt")).stream()
            .map(line -> line.substring(0, line.lastIndexOf('.', line.indexOf(' '))))
            .collect(toSet());
    publicTypes =
        ApiBoundary.LIBRARY.stream()
            .filter(
                type -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
            .filter(type -> packages.contains(type.getPackageName()))
            .map(JavaClass::getName)
            .collect(toSet());
    names = ImportedNames.of(publicTypes);
  }

  @Test
  void onlyReleasedTypesHaveAmbiguousNames() throws IOException {
    Set<String> types = new TreeSet<>(publicTypes);
    releasedClashes().forEach(types::remove);

    assertThat(
            types.stream()
                .filter(type -> !names.clashes(type).isEmpty())
                .map(type -> type + " clashes with " + names.clashes(type)))
        .as("Rename the new types, or move them to a package that contains no API")
        .isEmpty();
  }

  @Test
  void everyExemptTypeStillExists() throws IOException {
    assertThat(releasedClashes()).isSubsetOf(publicTypes);
  }

  @ParameterizedTest
  @CsvSource({
    "EventHandler, org.apache.pekko.persistence.typed.javadsl",
    "Behavior, org.apache.pekko.actor.typed",
    "Source, org.apache.pekko.stream.javadsl",
    "HttpRequest, org.apache.pekko.http.javadsl.model",
    "EntityRef, org.apache.pekko.cluster.sharding.typed.javadsl",
    "TestProbe, org.apache.pekko.actor.testkit.typed.javadsl",
    "Record, java.lang",
    "Flow, java.util.concurrent",
    "Statement, java.sql",
    "ServiceContract, io.actormesh.runtime.contract"
  })
  void clashIsDetected(String name, String otherPackage) {
    assertThat(names.clashes("io.actormesh.runtime.node." + name))
        .contains(otherPackage + "." + name);
  }

  @Test
  void typeThatProgramsCannotImportDoesNotClash() {
    assertThat(names.clashes("io.actormesh.runtime.node.RegularEnumSet")).isEmpty();
  }

  private static List<String> releasedClashes() throws IOException {
    return Files.readAllLines(CONFIG.resolve("released-name-clashes.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .toList();
  }
}
