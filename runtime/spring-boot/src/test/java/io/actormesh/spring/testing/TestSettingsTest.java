package io.actormesh.spring.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestSettingsTest {

  private static final String MAIN =
      "Config resource 'class path resource [application.yml]' via location 'optional:classpath:/'";

  private static final Map<String, Object> DEPLOYMENT =
      Map.of(
          "actormesh.ingress.port",
          "9000",
          "actormesh.profile",
          "prod",
          "actormesh.cluster.arbiter",
          "postgresql",
          "actormesh.discovery.seeds",
          List.of("seed:7355"),
          "actormesh.state.url",
          "jdbc:postgresql://db/shop");

  private static Config apply(String origin, boolean keepPorts) {
    return new TestSettings(keepPorts, TestSettingsTest.class.getClassLoader())
        .apply(
            ConfigFactory.parseMap(DEPLOYMENT, origin)
                .withFallback(ConfigFactory.defaultReference()))
        .getConfig("actormesh");
  }

  @Test
  void testNeverReachesTheMeshOrTheDatabaseOfTheMainFile() {
    Config config = apply(MAIN, false);

    assertThat(config.getInt("ingress.port")).isZero();
    assertThat(config.getString("profile")).isEqualTo("dev");
    assertThat(config.getList("discovery.seeds")).isEmpty();
    assertThat(config.getString("cluster.arbiter")).isEqualTo("none");
    assertThat(config.getString("state.url"))
        .startsWith("jdbc:h2:mem:")
        .isNotEqualTo(apply(MAIN, false).getString("state.url"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Inlined Test Properties",
        "Config resource 'class path resource [application-test.yml]'"
      })
  void settingsOfTheTestApply(String origin) {
    Config config = apply(origin, false);

    assertThat(config.getInt("ingress.port")).isEqualTo(9000);
    assertThat(config.getString("state.url")).isEqualTo("jdbc:postgresql://db/shop");
    assertThat(config.getInt("admin.port")).isZero();
  }

  @Test
  void definedPortKeepsThePorts() {
    assertThat(apply(MAIN, true).getInt("ingress.port")).isEqualTo(9000);
  }

  @Test
  void databaseOfAMainProfileIsMarkedAsComingFromAFile() {
    Config config = apply("Config resource 'class path resource [application-local.yml]'", false);

    assertThat(config.getValue("state.url").origin().url())
        .as("the mark that prevents a reset")
        .isNotNull();
  }
}
