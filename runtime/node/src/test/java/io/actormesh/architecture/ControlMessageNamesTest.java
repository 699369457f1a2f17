package io.actormesh.architecture;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.test.ModuleJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Verifies that the serialized names of control messages do not change: class names, field names
 * and enum constants. A rename would pass all tests in which the nodes run the same release, but
 * would break a rolling update.
 */
@AnalyzeClasses(packages = "io.actormesh", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
@ModuleJvm
class ControlMessageNamesTest {

  private static final Path EXPECTED = Path.of("src/test/resources/control-message-names.txt");
  private static final Path ACTUAL = Path.of("target/control-message-names.txt");

  private final Map<String, Object> manifests =
      ConfigFactory.defaultReference()
          .getObject("pekko.serialization.jackson.actormesh-registry.manifests")
          .unwrapped();

  @ArchTest
  void classAndFieldNamesOnTheWireAreUnchanged(JavaClasses classes) throws IOException {
    Set<String> names = new TreeSet<>();
    for (JavaClass type : classes) {
      if (type.isAssignableTo(ControlMessage.class) && !type.isInterface()) {
        Set<String> paths = new TreeSet<>();
        collect(type, "", new HashSet<>(), paths);
        if (paths.isEmpty()) {
          names.add(manifest(type.getName()));
        }
        paths.forEach(path -> names.add(manifest(type.getName()) + " " + path));
      }
    }
    Files.write(ACTUAL, names);

    assertThat(names)
        .as("Keep every existing name. To record added names, copy %s to %s", ACTUAL, EXPECTED)
        .containsExactlyElementsOf(Files.readAllLines(EXPECTED));
  }

  private String manifest(String name) {
    String key = manifests.containsKey(name) ? name : name.split("\\$", 2)[0];
    return manifests.getOrDefault(key, key) + name.substring(key.length());
  }

  /**
   * Adds a line with the field names of {@code type} to {@code lines}, and recurses into its
   * subtypes and the Actormesh types of its fields.
   */
  private static void collect(
      JavaClass type, String path, Set<JavaClass> visiting, Set<String> lines) {
    if (!type.getPackageName().startsWith("io.actormesh") || !visiting.add(type)) {
      return;
    }
    List<JavaField> fields =
        type.getFields().stream()
            .filter(
                field ->
                    field.getModifiers().contains(JavaModifier.STATIC)
                        ? field.getModifiers().contains(JavaModifier.ENUM)
                        : !type.isEnum())
            .toList();
    if (!fields.isEmpty()) {
      lines.add(
          path + fields.stream().map(JavaField::getName).sorted().collect(joining(" ", "{", "}")));
    }
    for (JavaField field : fields) {
      if (field.getRawType().isAssignableTo(ActorRef.class)) {
        continue; // An ActorRef is serialized as a path, so its message type is irrelevant.
      }
      field
          .getAllInvolvedRawTypes()
          .forEach(nested -> collect(nested, path + field.getName() + ".", visiting, lines));
    }
    type.getSubclasses().forEach(subtype -> collect(subtype, path, visiting, lines));
    visiting.remove(type);
  }
}
