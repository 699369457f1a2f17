package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.SpringFiles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class SpringSettingsTest {

  private static Config load(PropertySource<?>... sources) {
    StandardEnvironment environment = new StandardEnvironment();
    Stream.of(sources).forEach(environment.getPropertySources()::addLast);
    return new SpringSettings(environment).load(false);
  }

  @Test
  void earlierSourceReplacesAWholeList() {
    Config config =
        load(
            new MapPropertySource(
                "profile", Map.of("actormesh.discovery.seeds", "${peer}:1, b:2", "peer", "a")),
            new MapPropertySource("file", Map.of("actormesh.discovery.seeds[0]", "c:3")));
    assertThat(config.getStringList("actormesh.discovery.seeds")).containsExactly("a:1", "b:2");
  }

  @Test
  void bracketsDenoteIndexesAndQuotedKeys() {
    Config config =
        load(
            new MapPropertySource(
                "file", Map.of("actormesh.services.cart.routes[0].split[version:2.0]", 10)));
    assertThat(
            config
                .getConfigList("actormesh.services.cart.routes")
                .get(0)
                .getInt("split.\"version:2.0\""))
        .isEqualTo(10);
  }

  @Test
  void variablesUseRelaxedNames() {
    Config config =
        load(
            new SystemEnvironmentPropertySource(
                "variables",
                Map.of("ACTORMESH_INGRESS_MAXBODY", "2 MiB", "ACTORMESH_SERVICE_HOST", "ignored")));
    assertThat(config.getString("actormesh.ingress.max-body")).isEqualTo("2 MiB");
    assertThat(config.hasPath("actormesh.service")).isFalse();
  }

  @Test
  void ingressIsClosedUnlessItIsUsed() {
    assertThat(load().getString("actormesh.ingress.port")).isEmpty();
    assertThat(
            new SpringSettings(new StandardEnvironment())
                .load(true)
                .getInt("actormesh.ingress.port"))
        .isEqualTo(8081);
  }

  @Test
  void yamlSettingsAreReportedOnlyWithoutTheStarter(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("application.yml"), "actormesh:\n  profile: prod\n");
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      assertThat(SpringFiles.check(ConfigFactory.load(), loader)).hasSize(1);
      assertThat(SpringFiles.check(load(), loader)).isEmpty();
    }
  }

  @Test
  void valuesThatYamlConvertsAreRestoredOrRejected() {
    Config config = load(new MapPropertySource("file", Map.of("pekko.loglevel", false)));
    assertThat(config.getString("pekko.loglevel")).isEqualTo("off");
    assertThatThrownBy(
            () -> load(new MapPropertySource("file", Map.of("actormesh.node.version", 1.10))))
        .hasMessageContainingAll("actormesh.node.version", "quotes");
  }
}
