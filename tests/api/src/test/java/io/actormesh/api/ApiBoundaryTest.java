package io.actormesh.api;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that internal types stay out of API signatures and out of the published Javadoc. */
@Tag("extended")
class ApiBoundaryTest {

  private static final Path ROOT = Path.of("../..");
  private static final Pattern JAVADOC_PACKAGE =
      Pattern.compile("<include>(io/actormesh/[a-z/]+)/\\*\\.java</include>");

  /** Matches the annotation on a declaration, with the preceding {@code @hidden} tag as group 1. */
  private static final Pattern INTERNAL_DECLARATION =
      Pattern.compile("(@hidden\\s*\\*/\\s*)?@ApiStatus\\.Internal");

  /** Matches a public nested type, with the preceding {@code @hidden} tag as group 1. */
  private static final Pattern NESTED_TYPE =
      Pattern.compile(
          "(@hidden\\s*\\*/)?(\\n +@\\w.*)*\\n +public ([a-z-]+ )*(record|class|interface|enum) ");

  @ApiStatus.Internal
  public static class Hidden {}

  public abstract static class Leaky implements Supplier<Hidden> {
    public abstract List<Hidden> returned();

    protected abstract void accepted(Hidden[] values);

    @ApiStatus.Internal
    public abstract Hidden annotated();

    abstract Hidden packagePrivate();
  }

  @Test
  void noApiSignatureExposesAnInternalType() {
    assertThat(
            ApiBoundary.apiTypes(ApiBoundary.LIBRARY).stream()
                .flatMap(ApiBoundary::exposedInternals))
        .as("Use an API type in these signatures, or annotate the member @ApiStatus.Internal")
        .isEmpty();
  }

  @Test
  void internalTypesAreFoundInSupertypesParametersAndTypeArguments() {
    JavaClasses classes = new ClassFileImporter().importClasses(Leaky.class, Hidden.class);

    assertThat(ApiBoundary.exposedInternals(classes.get(Leaky.class)))
        .hasSize(3)
        .anyMatch(problem -> problem.contains("Leaky exposes Hidden"))
        .anyMatch(problem -> problem.contains("returned()"))
        .anyMatch(problem -> problem.contains("accepted("));
  }

  @Test
  void javadocIsPublishedForExactlyThePackagesThatContainApiTypes() throws IOException {
    assertThat(publishedPackages())
        .as("the sourceFileIncludes of the Javadoc plugin in pom.xml")
        .containsExactlyInAnyOrderElementsOf(
            ApiBoundary.apiTypes(ApiBoundary.LIBRARY).stream()
                .map(JavaClass::getPackageName)
                .collect(toSet()));
  }

  @Test
  void internalTypesAndMembersAreHiddenFromJavadoc() throws IOException {
    List<Path> visible = new ArrayList<>();
    for (String module : List.of("runtime", "cluster-membership", "router", "throttle")) {
      for (Path source : mainSources(ROOT.resolve(module))) {
        if (INTERNAL_DECLARATION
            .matcher(Files.readString(source))
            .results()
            .anyMatch(declaration -> declaration.group(1) == null)) {
          visible.add(source);
        }
      }
    }

    assertThat(visible)
        .as("End the Javadoc before each @ApiStatus.Internal with the tag @hidden")
        .isEmpty();
  }

  /** Javadoc publishes the nested types of a hidden type, and crashes on some of them in JDK 17. */
  @Test
  void nestedTypesOfInternalTypesAreHiddenFromJavadoc() throws IOException {
    Set<String> published = publishedPackages();
    List<Path> visible = new ArrayList<>();
    for (String module : List.of("runtime", "cluster-membership", "router", "throttle")) {
      for (Path source : mainSources(ROOT.resolve(module))) {
        String text = Files.readString(source);
        if (text.contains("\n@ApiStatus.Internal")
            && published.stream().anyMatch(name -> text.startsWith("package " + name + ";"))
            && NESTED_TYPE.matcher(text).results().anyMatch(type -> type.group(1) == null)) {
          visible.add(source);
        }
      }
    }

    assertThat(visible)
        .as("End the Javadoc of each public nested type with the tag @hidden")
        .isEmpty();
  }

  private static Set<String> publishedPackages() throws IOException {
    return JAVADOC_PACKAGE
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .map(match -> match.group(1).replace('/', '.'))
        .collect(toSet());
  }

  /**
   * Lists the module's main source files. Skips {@code target}, because other builds may be
   * modifying that directory.
   */
  private static List<Path> mainSources(Path module) throws IOException {
    Path sources = module.resolve("src/main/java");
    if (Files.isDirectory(sources)) {
      try (Stream<Path> files = Files.walk(sources)) {
        return files
            .filter(file -> Files.isRegularFile(file) && !file.endsWith("package-info.java"))
            .toList();
      }
    }
    List<Path> found = new ArrayList<>();
    try (Stream<Path> children = Files.list(module)) {
      for (Path child : children.filter(dir -> Files.exists(dir.resolve("pom.xml"))).toList()) {
        found.addAll(mainSources(child));
      }
    }
    return found;
  }
}
