package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.policy.ServicePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditionTest {

  private final Findings findings = new Findings();

  @ParameterizedTest
  @ValueSource(strings = {"2027", "\"2027\""})
  void editionReplacesTheDefaults(String value) {
    Config config = config("actormesh.edition = " + value);

    FeatureSettings features = features(config);
    ServicePolicy policy = ConfiguredPolicies.load(config).current("cart");

    assertThat(findings.list()).isEmpty();
    assertThat(features.contexts().areAllExplicit()).isTrue();
    assertThat(features.exemptStoredData()).isFalse();
    assertThat(features.editionChanges()).isEmpty();
    assertThat(ServiceModes.of(policy).actors()).isEqualTo(ServiceModes.Actors.EXACT);
    assertThat(ServiceModes.prefersLocalActors(policy)).isFalse();
    assertThat(ServiceModes.absorbsPeaks(policy)).isTrue();
  }

  @Test
  void zonePreferenceIsTheSameInEveryEdition() {
    assertThat(ConfiguredPolicies.load(config(Edition.SETTING)).current("cart").balance())
        .isEqualTo(ConfiguredPolicies.load(config("")).current("cart").balance());
  }

  @Test
  void explicitSettingWinsEvenIfItEqualsTheFormerDefault() {
    Config config =
        config(
            Edition.SETTING
                + ", actormesh { context = ambient, services.default.instances = auto }");

    assertThat(features(config).contexts().nodeExplicit()).isFalse();
    assertThat(ServiceModes.of(ConfiguredPolicies.load(config).current("cart")).actors())
        .isEqualTo(ServiceModes.Actors.ELASTIC);
  }

  @Test
  void nodeWithoutAnEditionListsTheChangesThatItHasNotOverridden() {
    assertThat(features(config("actormesh.context = ambient")).editionChanges())
        .contains("actormesh.services.default.instances from auto to 1")
        .noneMatch(change -> change.contains("actormesh.context"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2028", "27", "latest", "on", "[2027]", "{ year = 2027 }"})
  void unknownEditionIsAnError(String value) {
    var unused = features(config("actormesh.edition = " + value));

    assertThat(findings.errors()).singleElement().asString().contains("actormesh.edition", "2027");
  }

  @Test
  void manualListsEveryChange() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/editions.md"));
    Config all =
        config("")
            .withFallback(
                Edition.replaceableDefault("actormesh-testkit.serialize-local-calls", "warn"));

    List<String> changes = features(all).editionChanges();

    assertThat(page.lines().filter(line -> line.startsWith("| `actormesh"))).hasSameSizeAs(changes);
    assertThat(changes)
        .allSatisfy(
            change ->
                assertThat(page)
                    .contains(
                        change.replaceAll("(.*) from (.*) to (.*)", "| `$1` | `$2` | `$3` |")));
  }

  private FeatureSettings features(Config config) {
    return LoadedSettings.load(config, Map.of(), findings).features();
  }

  private static Config config(String text) {
    return ConfigFactory.parseString(text).withFallback(ConfigFactory.defaultReference()).resolve();
  }
}
