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
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditionTest {

  private final Findings findings = new Findings();

  @ParameterizedTest
  @ValueSource(strings = {"2027", "\"2027\"", "2027.1", "\"2027.1\""})
  void editionReplacesTheDefaults(String value) {
    Config config = config("actormesh.edition = " + value);

    FeatureSettings features = features(config);
    ServicePolicy policy = ConfiguredPolicies.load(config).current("cart");

    assertThat(findings.list()).isEmpty();
    assertThat(features.contexts().areAllExplicit()).isTrue();
    assertThat(features.exemptStoredData()).isFalse();
    assertThat(features.hasEdition()).isTrue();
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
  @ValueSource(
      strings = {
        "2028",
        "2027.2",
        "2027.10",
        "\"2027.10\"",
        "2027.0",
        "202701",
        "27",
        "latest",
        "on",
        "[2027]",
        "{ year = 2027 }"
      })
  void unknownEditionIsAnError(String value) {
    var unused = features(config("actormesh.edition = " + value));

    assertThat(findings.errors())
        .singleElement()
        .asString()
        .contains("actormesh.edition", "2027 or 2027.1");
  }

  @Test
  void errorShowsTheEditionAsItWasWritten() {
    var unused = features(config("actormesh.edition = 2027.10"));

    assertThat(findings.errors()).singleElement().asString().contains("2027.10");
  }

  @Test
  void releasedEditionNeverChanges() {
    assertThat(Edition.TABLES.get(0))
        .isEqualTo(
            new Edition.Table(
                "2027",
                Map.of(
                    "actormesh.context", "explicit",
                    "actormesh.discovery.replace-silent-nodes", "off",
                    "actormesh.ingress.auth.jwt.max-token", "16 KiB",
                    "actormesh.ingress.unknown-input", "convert",
                    "actormesh.ingress.unknown-outcome-status", "all",
                    "actormesh.node.exempt-stored-data", "off",
                    "actormesh.services.default.balance.locality.mode", "auto",
                    "actormesh.services.default.instances", "1",
                    "actormesh.services.default.throttle.algorithm", "auto",
                    "actormesh-testkit.serialize-local-calls", "strict")));
  }

  @Test
  void latestEditionIsTheLastTableAndLeavesNothingToChange() {
    assertThat(Edition.TABLES).last().extracting(Edition.Table::edition).isEqualTo(Edition.LATEST);
    assertThat(features(config(Edition.SETTING)).editionChanges()).isEmpty();
    assertThat(features(config("")).hasEdition()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027", "2027.1"})
  void originNamesTheSelectedEdition(String edition) {
    Config config = Edition.resolved(config("actormesh.edition = " + edition));

    String origin = config.getValue("actormesh.context").origin().description();

    assertThat(origin).isEqualTo("actormesh.edition = " + edition);
    assertThat(Edition.provided(origin)).isTrue();
  }

  @Test
  void editionCanBeAJavaNumberOrAProperty() {
    Properties properties = new Properties();
    properties.setProperty("actormesh.edition", "2027.1");

    for (Config given :
        List.of(
            ConfigFactory.parseMap(Map.of("actormesh.edition", 2027.1)),
            ConfigFactory.parseProperties(properties))) {
      assertThat(features(given.withFallback(config(""))).contexts().areAllExplicit()).isTrue();
    }
    assertThat(findings.list()).isEmpty();
  }

  @Test
  void laterTableExtendsAndOverridesAnEarlierOne() {
    List<Edition.Table> tables =
        List.of(
            new Edition.Table("1", Map.of("kept", "b", "changed", "b", "restored", "b")),
            new Edition.Table("2", Map.of("changed", "c", "restored", "a", "added", "c")));
    Config defaults =
        Stream.of("kept", "changed", "restored", "added")
            .map(key -> Edition.replaceableDefault(key, "a"))
            .reduce(ConfigFactory.empty(), Config::withFallback);
    Function<String, List<String>> changes =
        text ->
            Edition.changes(
                Edition.resolved(ConfigFactory.parseString(text).withFallback(defaults), tables),
                tables);

    assertThat(changes.apply(""))
        .containsExactly("added from a to c", "changed from a to c", "kept from a to b");
    assertThat(changes.apply("actormesh.edition = 1"))
        .containsExactly("added from a to c", "changed from b to c", "restored from b to a");
    assertThat(changes.apply("actormesh.edition = 1, changed = b, added = a"))
        .containsExactly("restored from b to a");
    assertThat(changes.apply("actormesh.edition = 2")).isEmpty();
  }

  @Test
  void manualListsTheChangesOfEachEdition() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/editions.md"));
    Config testKit = Edition.replaceableDefault("actormesh-testkit.serialize-local-calls", "warn");
    Config former = config("").withFallback(testKit);

    for (Edition.Table table : Edition.TABLES) {
      String section =
          page.split("\n## Edition " + table.edition() + "\n", -1)[1].split("\n## ", -1)[0];
      assertThat(section.lines().filter(line -> line.startsWith("| `actormesh")))
          .hasSize(table.defaults().size());
      for (Map.Entry<String, String> row : table.defaults().entrySet()) {
        assertThat(section)
            .contains(
                "| `%s` | `%s` | `%s` |"
                    .formatted(row.getKey(), former.getString(row.getKey()), row.getValue()));
      }
      former =
          Edition.resolved(config("actormesh.edition = " + table.edition()).withFallback(testKit));
    }
  }

  private FeatureSettings features(Config config) {
    return LoadedSettings.load(config, Map.of(), findings).features();
  }

  private static Config config(String text) {
    return ConfigFactory.parseString(text).withFallback(ConfigFactory.defaultReference()).resolve();
  }
}
