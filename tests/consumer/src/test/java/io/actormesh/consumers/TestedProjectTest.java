package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release")
class TestedProjectTest {

  private static final String VERSION =
      "      <version>" + BuiltRepository.version() + "</version>\n";

  private static final String PASSED = "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0";

  @Test
  void testsRunWithOnlyTestkitDependency(@TempDir Path directory) {
    assertThat(
            MavenProject.copy("tested", directory)
                .build(
                    "test",
                    "org.apache.maven.plugins:maven-enforcer-plugin:3.6.2:enforce",
                    "-Denforcer.rules=requireUpperBoundDeps"))
        .contains(PASSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"actormesh-bom", "actormesh"})
  void importedBomManagesVersions(String bom, @TempDir Path directory) {
    String added =
        """

          <dependencies>
            <dependency>
              <groupId>org.apache.pekko</groupId>
              <artifactId>pekko-persistence-typed_2.13</artifactId>
            </dependency>
        """;
    String imported =
        Page.of("how-to/dependencies.md")
            .block("<dependencyManagement>")
            .replace("actormesh-bom", bom);
    MavenProject project =
        MavenProject.copy("tested", directory)
            .replace("pom.xml", VERSION, "")
            .replace("pom.xml", "\n  <dependencies>\n", "\n" + imported + added);
    project.build("test-compile");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.16", "4.0.10"})
  void testkitRunsWithSpringBootDependencyVersions(String version, @TempDir Path directory) {
    String parent =
        """
          <parent>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-parent</artifactId>
            <version>%s</version>
            <relativePath/>
          </parent>

          <groupId>com.example</groupId>
        """
            .formatted(version);
    MavenProject project =
        MavenProject.copy("tested", directory)
            .replace("pom.xml", "  <groupId>com.example</groupId>\n", parent)
            .replace("pom.xml", "      <version>5.14.4</version>\n", "");
    assertThat(project.build("test")).contains(PASSED);
  }
}
