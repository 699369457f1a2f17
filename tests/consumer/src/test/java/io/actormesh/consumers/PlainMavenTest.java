package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class PlainMavenTest {

  private static final String PLUGINS = "org.apache.maven.plugins:maven-";

  @Test
  void nodeStartsWithOnlyRuntimeDependency(@TempDir Path directory) throws IOException {
    assertStarts(MavenProject.copy("plain", directory), Application.ALL_PORTS);
  }

  @Test
  void nodeStartsWithDocumentedExclusions(@TempDir Path directory) throws IOException {
    String exclusions = Page.of("how-to/dependencies.md").block("<exclusions>");
    MavenProject project =
        MavenProject.copy("plain", directory)
            .replace("pom.xml", "    </dependency>\n", exclusions + "    </dependency>\n");
    assertThat(assertStarts(project, Application.ALL_PORTS))
        .doesNotContain("dashboard", "kubernetes", "otlp", "lmdb");
  }

  @Test
  void nodeStartsWithoutHttp(@TempDir Path directory) throws IOException {
    Page page = Page.of("how-to/dependencies.md");
    String exclusions =
        page.block("<exclusions>")
            .replace("</exclusions>", page.block("<!-- the HTTP ingress -->") + "</exclusions>");
    MavenProject project =
        MavenProject.copy("plain", directory)
            .replace("pom.xml", "    </dependency>\n", exclusions + "    </dependency>\n");
    project.replace("src/main/java/com/example/shop/Shop.java", ".expose(Greeter.CONTRACT)", "");
    assertThat(assertStarts(project, List.of("MESH_PORT")))
        .doesNotContain("actormesh-ingress", "actormesh-admin", "pekko-http");
  }

  /** Builds and runs the project, and returns the class path of its dependencies. */
  private static String assertStarts(MavenProject project, List<String> ports) throws IOException {
    project.build(
        "compile",
        // The enforcer verifies that no dependency is older than a version that another dependency
        // requires.
        PLUGINS + "enforcer-plugin:3.6.2:enforce",
        "-Denforcer.rules=requireUpperBoundDeps",
        PLUGINS + "dependency-plugin:3.9.0:build-classpath",
        "-Dmdep.outputFile=libraries.txt");

    String libraries = Files.readString(project.file("libraries.txt"));
    String classPath = "target/classes" + File.pathSeparator + libraries;
    try (Application shop =
        Application.java(project, ports, "-cp", classPath, "com.example.shop.Shop")) {
      shop.awaitOutput("Hello, Ann!\n(?s:.*)(Closed)");
      assertThat(shop.exitCode()).as(shop::output).isZero();
    }
    return libraries;
  }
}
