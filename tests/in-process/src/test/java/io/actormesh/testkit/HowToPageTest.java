package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.ModuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class HowToPageTest {

  @Test
  void testingPageQuotesGreeterTest() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/test-a-service.md"));
    String source =
        Files.readString(ModuleFiles.path("src/test/java/io/actormesh/testkit/GreeterTest.java"));

    assertThat(page).contains("```java\n" + source.substring(source.indexOf("@MeshTest")) + "```");
  }

  @Test
  void streamingPageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/streaming.md"));
    String mesh = page.substring(0, page.indexOf("## Over HTTP"));
    assertThat(blocks(mesh)).hasSize(4).allSatisfy(compiledIn("Feed", "StreamsTest"));
  }

  @Test
  void healthCheckPageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/health-checks.md"));
    assertThat(blocks(page)).hasSize(2).allSatisfy(compiledIn("CheckedNode"));
  }

  @Test
  void actorReferencesPageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/actor-references.md"));

    assertThat(blocks(page.substring(page.indexOf("## Actor references in messages"))))
        .map(block -> block.indent(4))
        .hasSize(1)
        .allSatisfy(compiledIn("Auction"));
  }

  @Test
  void actorRefPageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/actor-references.md"));

    String calling = page.substring(0, page.indexOf("## Actor references in messages"));

    assertThat(blocks(calling).stream().flatMap(String::lines))
        .hasSize(7)
        .allSatisfy(compiledIn("ClientRefTest"));
  }

  @Test
  void keyedServicesPageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/entities.md"));

    assertThat(blocks(page.substring(page.indexOf("## Messages without a key"))))
        .map(block -> block.indent(4))
        .hasSize(3)
        .allSatisfy(compiledIn("ForKeyTest", "EntityKeyRoutesTest"));
  }

  private static List<String> blocks(String page) {
    return Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private static Consumer<String> compiledIn(String... classes) throws IOException {
    StringBuilder sources = new StringBuilder();
    for (String name : classes) {
      sources.append(
          Files.readString(
              ModuleFiles.path("src/test/java/io/actormesh/testkit/" + name + ".java")));
    }
    return block -> assertThat(sources).contains(block);
  }
}
