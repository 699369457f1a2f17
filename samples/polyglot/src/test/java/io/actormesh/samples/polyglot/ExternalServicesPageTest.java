package io.actormesh.samples.polyglot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ExternalServicesPageTest {

  @Test
  void grpcSectionQuotesTheSample() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/external-services.md"));
    String source =
        Files.readString(Path.of("src/main/java/io/actormesh/samples/polyglot/Greeter.java"));

    assertThat(
            Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(page.substring(page.indexOf("## Calling a gRPC service")))
                .results())
        .hasSize(3)
        .allSatisfy(block -> assertThat(source).contains(block.group(1)));
  }
}
