package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.Edition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every way to set up an application selects the latest edition. */
class SetupEditionTest {

  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern SELECTION = Pattern.compile("\\bedition *[=:] *(\\d+(\\.\\d+)?)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.md",
        "docs/start-a-project.md",
        "docs/coming-from-pekko.md",
        "docs/getting-started/production.md",
        "docs/how-to/gateway.md",
        "docs/how-to/spring-boot.md",
        "docs/how-to/test-a-service.md",
        "docs/operations/kubernetes.md",
        "docs/operations/production-checklist.md",
        "docs/reference/editions.md",
        "tools/archetype/src/main/resources/archetype-resources/src/main/resources/application.conf"
      })
  void setupSelectsLatestEdition(String file) throws IOException {
    assertThat(editionsIn(ROOT.resolve(file))).containsOnly(Edition.LATEST);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void sampleSelectsLatestEdition(Path sources) throws IOException {
    List<String> editions = new ArrayList<>();
    for (String suffix : List.of(".conf", ".yml", ".java")) {
      for (Path file : JavaSnippetsTest.files(sources, suffix)) {
        editions.addAll(editionsIn(file));
      }
    }

    assertThat(editions).containsOnly(Edition.LATEST);
  }

  /** An edition in these files would change the defaults of an image that was tested without it. */
  @ParameterizedTest
  @ValueSource(strings = {"kubernetes/application.conf", "helm/templates/_configuration.tpl"})
  void deploymentUsesEditionOfApplication(String name) throws IOException {
    Path file = ROOT.resolve("deploy").resolve(name);

    assertThat(Files.readAllLines(file)).contains("include classpath(\"application.conf\")");
    assertThat(editionsIn(file)).isEmpty();
  }

  static List<Path> samples() throws IOException {
    try (Stream<Path> folders = Files.list(ROOT.resolve("samples"))) {
      return folders.map(folder -> folder.resolve("src/main")).filter(Files::isDirectory).toList();
    }
  }

  private static List<String> editionsIn(Path file) throws IOException {
    return SELECTION
        .matcher(Files.readString(file))
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
