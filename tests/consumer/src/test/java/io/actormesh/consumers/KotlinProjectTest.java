package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KotlinProjectTest {

  @Tag("release")
  @Test
  void testsOfKotlinServicesPass(@TempDir Path directory) {
    assertThat(MavenProject.copy("kotlin", directory).build("test"))
        .containsPattern("Failures: 0, Errors: 0, Skipped: 0.* in com.example.shop.ShopTest")
        .containsPattern("Failures: 0, Errors: 0, Skipped: 0.* in com.example.shop.ProtobufTest")
        .containsPattern(
            "Failures: 0, Errors: 0, Skipped: 0.* in com.example.shop.StoredTypesTest");
  }

  @Test
  void dependenciesPageShowsGreeter() {
    Path greeter = Path.of("src/test/projects/kotlin/src/main/kotlin/com/example/shop/Greeter.kt");

    assertThat(Page.read(greeter))
        .endsWith(Page.of("how-to/dependencies.md").block("object Greeter"));
  }
}
