package io.actormesh.runtime.node.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationConfigTest {

  private static final String ZONE = "actormesh.node.zone";

  @AfterEach
  void clearSystemProperties() {
    System.clearProperty(ZONE);
    System.clearProperty("config.resource");
    ConfigFactory.invalidateCaches();
  }

  @Test
  void defaultsToApplicationConfig() {
    assertThat(load()).isEqualTo(ConfigFactory.load());
  }

  @Test
  void partialSettingsOverrideApplicationConfig() {
    Config loaded = load("actormesh.node.zone = b", "my.key = 1");
    assertThat(loaded.getString(ZONE)).isEqualTo("b");
    assertThat(loaded.getInt("my.key")).isEqualTo(1);
    assertThat(loaded.withoutPath(ZONE).withoutPath("my"))
        .isEqualTo(ConfigFactory.load().withoutPath(ZONE));
  }

  @Test
  void applicationConfRemainsFallback() {
    setProperty("config.resource", "given-application.conf");
    Config loaded = load("my.rack = 7");
    assertThat(loaded.getString("actormesh.node.version")).isEqualTo("4.5.6");
    // The file sets the zone to rack-${my.rack}, which resolves to the programmatic value of
    // my.rack.
    assertThat(loaded.getString(ZONE)).isEqualTo("rack-7");
  }

  @Test
  void systemPropertiesTakePrecedence() {
    setProperty(ZONE, "operator");
    assertThat(load("actormesh.node.zone = program").getString(ZONE)).isEqualTo("operator");
  }

  @Test
  void substitutionsResolveConfigEnvironmentAndListAppends() {
    Config loaded =
        load(
            """
            actormesh.node { zone = ${actormesh.cluster.name}-${PATH}, version = ${?NO_SUCH_VARIABLE} }
            pekko.cluster.roles += spare
            """);
    assertThat(loaded.getString(ZONE)).isEqualTo("actormesh-" + System.getenv("PATH"));
    assertThat(loaded.getString("actormesh.node.version")).isEqualTo("0.0.0");
    assertThat(loaded.getStringList("pekko.cluster.roles")).containsExactly("spare");
  }

  @Test
  void laterSettingsOverrideEarlierOnesPerKey() {
    Config loaded = load("actormesh.node { zone = a, version = 1.0.1 }", "actormesh.node.zone = b");
    assertThat(loaded.getString(ZONE)).isEqualTo("b");
    assertThat(loaded.getString("actormesh.node.version")).isEqualTo("1.0.1");
  }

  @Test
  void completeConfigIsUsedUnchanged() {
    setProperty(ZONE, "operator");
    Config custom = ConfigFactory.parseString("actormesh.node.zone = own");
    for (Config complete :
        List.of(
            ConfigFactory.load("given-application"),
            custom.withFallback(ConfigFactory.load()),
            custom.withFallback(ConfigFactory.defaultReference()),
            ConfigFactory.load().withValue(ZONE, custom.getValue(ZONE)))) {
      ApplicationConfig config = new ApplicationConfig();
      config.add(complete);
      assertThat(config.load()).isSameAs(complete);
    }
  }

  @Test
  void substitutionsInCompleteConfigAreResolved() {
    ApplicationConfig config = new ApplicationConfig();
    config.add(
        ConfigFactory.parseString("actormesh.node = ${mine}, mine.zone = ${actormesh.cluster.name}")
            .withFallback(ConfigFactory.load()));
    assertThat(config.load().getString(ZONE)).isEqualTo("actormesh");
  }

  @Test
  void partialSettingsOverrideCompleteConfigRegardlessOfOrder() {
    ApplicationConfig config = new ApplicationConfig();
    config.add(ConfigFactory.parseString("actormesh.node.zone = ${actormesh.node.version}"));
    config.add(
        ConfigFactory.parseString("actormesh.node { zone = base, version = 3.2.1 }")
            .withFallback(ConfigFactory.load()));
    assertThat(config.load().getString(ZONE)).isEqualTo("3.2.1");
  }

  @Test
  void unresolvedSubstitutionIsReportedWithOrigin() {
    assertThatThrownBy(() -> load("\nactormesh.node.zone = ${no.such.key}"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("1 problem", "${no.such.key}", "String: 2");
  }

  @Test
  void straySectionsAreReported() {
    ApplicationConfig config = new ApplicationConfig();
    config.add(
        ConfigFactory.parseString("actormehs.node.zone = a\ningress.port = 1\nmy.port = ${?X}"));
    assertThat(config.checkStraySettings(config.load()))
        .extracting(Finding::severity, Finding::path, Finding::fix)
        .containsExactly(
            tuple(Finding.Severity.ERROR, "actormehs", "Did you mean actormesh?"),
            tuple(Finding.Severity.WARNING, "ingress", "Did you mean actormesh.ingress?"));
  }

  private static Config load(String... settings) {
    ApplicationConfig config = new ApplicationConfig();
    for (String each : settings) {
      config.add(ConfigFactory.parseString(each));
    }
    return config.load();
  }

  private static void setProperty(String key, String value) {
    System.setProperty(key, value);
    ConfigFactory.invalidateCaches();
  }

  @Test
  void includedFileThatIsNotUtf8IsRejected(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("site.conf"),
        "actormesh.node.name = \"Lager Süd\"",
        StandardCharsets.ISO_8859_1);
    Path file = Files.writeString(folder.resolve("application.conf"), "include \"site.conf\"");
    ApplicationConfig config = new ApplicationConfig();
    config.add(ConfigFactory.parseFile(file.toFile()));
    assertThatThrownBy(config::load).hasMessageContainingAll("site.conf", "not UTF-8 text");
  }
}
