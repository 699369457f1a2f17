package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands in the documentation and verifies that they produce the documented results. */
@Tag("extended")
class StartAProjectTest {
  /** The exit code of a process that was terminated by SIGTERM. */
  private static final int TERMINATED = 143;

  private final Page page = Page.of("start-a-project.md");

  @Test
  void tutorialLeadsFromEmptyDirectoryToTwoNodes(@TempDir Path folder) throws Exception {
    List<String> blocks = page.blocks("");
    try (Terminal terminal = new Terminal(folder)) {
      // The first block is skipped because it installs Actormesh, which BuiltRepository has already
      // done.
      for (String block : blocks.subList(1, blocks.size())) {
        if (block.startsWith("$ ")) {
          terminal.verifySession(block);
        } else if (block.contains("java -jar")) {
          terminal.start(block);
        } else {
          terminal.run(block);
        }
      }
      assertThat(terminal.run("curl -s localhost:7626/mesh/v1/nodes")).contains("1.0-SNAPSHOT");
      assertThat(List.of(terminal.stopLastNode(), terminal.stopLastNode()))
          .containsOnly(TERMINATED);

      // The project's own jar must not be replaced by the fat jar, or the next build would
      // repackage all dependencies.
      Path projectJar = terminal.folder().resolve("target/hello-1.0-SNAPSHOT.jar");
      assertThat(projectJar).satisfies(jar -> assertThat(Files.size(jar)).isLessThan(100_000));
    }
  }

  @Tag("release")
  @Test
  void gettingStartedPagesExtendGeneratedProject(@TempDir Path folder) throws Exception {
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run(generateCommand() + "\ncd hello");
      Path pom = terminal.folder().resolve("pom.xml");
      String dependencies = Page.of("getting-started/services.md").block("<dependency>");
      Files.writeString(
          pom,
          Files.readString(pom).replace("\n  </dependencies>", dependencies + "</dependencies>"));
      Map<String, String> files = GettingStartedTest.generatedFiles();
      for (String name : List.of("services", "calls", "http", "streams", "workflows", "testing")) {
        Page step = Page.of("getting-started/" + name + ".md");
        step.applyTo(files);
        for (var file : files.entrySet()) {
          Files.writeString(terminal.folder().resolve(file.getKey()), file.getValue());
        }
        // The tests of the last page cover those of the template.
        terminal.run("mvn -q package -DskipTests=" + !name.equals("testing"));
        for (String block : step.blocks("")) {
          if (block.startsWith("$ ")) {
            terminal.start("java -jar target/hello.jar");
            terminal.verifySession(block);
            assertThat(terminal.stopLastNode()).isEqualTo(TERMINATED);
          }
        }
      }
    }
  }

  @Tag("release")
  @Test
  void springBootPluginCanPackageProject(@TempDir Path folder) throws Exception {
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run(generateCommand() + "\ncd hello");
      replaceShadePlugin(
          Page.of("how-to/dependencies.md").block("<goal>repackage"),
          terminal.folder().resolve("pom.xml"));
      terminal.run("mvn -q package -Dmaven.test.skip=true");
      terminal.start("java -jar target/hello-1.0-SNAPSHOT.jar");
      terminal.verifySession("$ curl -s localhost:8080/greet/Cleo\n{\"text\":\"Hello, Cleo!\"}\n");
    }
  }

  @Tag("release")
  @Test
  void anyValidMavenCoordinatesProduceCompilableSources(@TempDir Path folder) throws Exception {
    try (Terminal terminal = new Terminal(folder)) {
      terminal.run(
          generateCommand()
              .replace("-DgroupId=com.example", "-DgroupId=io.my-company.new -Dversion=0.9")
              .replace("-DartifactId=hello", "-DartifactId=2nd-Shop.API"));
      terminal.run("cd 2nd-Shop.API");
      String libraries = System.getProperty("java.class.path");
      terminal.run("javac -d target -cp '" + libraries + "' $(find src -name '*.java')");
    }
    Path project = folder.resolve("2nd-Shop.API");
    assertThat(project.resolve("target/io/mycompany/new_/_2ndshop/api/Application.class")).exists();
    assertThat(project.resolve("pom.xml"))
        .content()
        .contains("<version>0.9</version>", "/${project.artifactId}.jar</outputFile>");
    assertThat(project.resolve("Dockerfile"))
        .content()
        .contains("COPY target/2nd-Shop.API.jar ", "docker build -t 2nd-shop.api .")
        // The template engine must leave the shell's variables alone.
        .contains("$(stat -c %s-%Y /app/app.jar)", "$JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS")
        .endsWith("\\\"$@\\\"\", \"app\"]\n")
        .doesNotContain("#[[");
    assertThat(project.resolve(".dockerignore")).hasContent("*\n!target/2nd-Shop.API.jar");
  }

  /** Returns the command that generates the project, without the commands that follow it. */
  static String generateCommand() {
    return Page.of("start-a-project.md")
        .block("archetype:generate -D")
        .replaceFirst("(?s)\ncd .*", "");
  }

  /** Replaces the shade plugin in a POM with the given plugin. */
  private static void replaceShadePlugin(String plugin, Path pom) throws IOException {
    String before = Files.readString(pom);
    int shade = before.indexOf("maven-shade-plugin");
    int begin = before.lastIndexOf("<plugin>", shade);
    int end = before.indexOf("</plugin>", shade) + "</plugin>".length();
    Files.writeString(pom, before.substring(0, begin) + plugin + before.substring(end));
  }
}
