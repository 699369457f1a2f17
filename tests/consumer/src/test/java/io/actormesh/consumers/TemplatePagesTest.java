package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the documentation matches the files of the project template, which other tests
 * build and run.
 */
class TemplatePagesTest {
  private final Page start = Page.of("start-a-project.md");
  private final Page packaging = Page.of("how-to/dependencies.md");

  @Test
  void tutorialShowsServiceAndApplication() {
    assertThat(start.blocks("java"))
        .containsExactly(
            template("src/main/java/Greeter.java"), template("src/main/java/Application.java"));
  }

  @Test
  void tutorialShowsDependencies() {
    List<String> documented = lines(start.blocks("xml").get(0));

    // The template has additional dependencies, so the closing tag is not compared.
    assertThat(documented).endsWith("</dependencies>");
    assertThat(lines(template("pom.xml")))
        .containsSequence(documented.subList(0, documented.size() - 1));
  }

  @Test
  void packagingPageShowsTemplatePlugin() {
    assertThat(lines(template("pom.xml")))
        .containsSequence(lines(packaging.block("maven-shade-plugin")));
  }

  @Test
  void templateUsesDocumentedProcessorPath() {
    String documented = Page.of("how-to/expose-a-service.md").block("<annotationProcessorPaths>");

    assertThat(lines(Page.resource("archetype-resources/pom.xml")))
        .containsSequence(lines(documented));
  }

  @Test
  void projectReadmeUsesTutorialCommands() {
    List<String> commands =
        new Page(template("README.md")).blocks("").stream().flatMap(String::lines).toList();

    assertThat(commands.stream().filter(line -> !line.startsWith("docker ")))
        .isNotEmpty()
        .allSatisfy(command -> assertThat(start.text()).contains(command));
  }

  @Test
  void templateImageStartsJavaLikeKubernetesImage() {
    String kubernetesDockerfile = Page.read(Path.of("../../deploy/image/Dockerfile"));

    assertThat(template("Dockerfile"))
        .endsWith(kubernetesDockerfile.replaceAll("(?s).*(ENTRYPOINT .*)", "$1") + "]]#")
        .contains(
            kubernetesDockerfile.replaceAll("(?s).*(ENV IMAGE_JAVA_OPTIONS.*esac\n\n).*", "$1"),
            "USER 10001:10001");
  }

  /** Returns a template file with the property values that the documentation uses. */
  static String template(String file) {
    return Page.resource("archetype-resources/" + file)
        .replace("${package}", "com.example.hello")
        .replace("${artifactId}", "hello")
        .replace("${artifactId.toLowerCase()}", "hello")
        .replaceAll("\\$\\{actormesh.version}", actormeshVersion());
  }

  private static String actormeshVersion() {
    return Page.resource("archetype-resources/pom.xml")
        .replaceAll("(?s).*<actormesh.version>(.*)</actormesh.version>.*", "$1");
  }

  private static List<String> lines(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }
}
