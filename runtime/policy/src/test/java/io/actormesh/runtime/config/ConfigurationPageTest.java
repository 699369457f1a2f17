package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that the configuration reference page, the reference.conf files of all modules and the
 * settings readers are consistent.
 */
class ConfigurationPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/configuration.md");
  private static final String MARKER =
      "<!-- Generated from reference.conf by ConfigurationPageTest. -->\n";

  @Test
  void pageIsCurrent() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).containsOnlyOnce(MARKER);
    String expected =
        page.substring(0, page.indexOf(MARKER))
            + MARKER
            + ConfigurationPage.generate(ConfigFactory.parseResources("reference.conf"));
    if (Boolean.getBoolean("configuration.write")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(Files.readString(PAGE).equals(expected))
        .as(
            "%s is current. To update it, run this test with"
                + " -Dtest.jvm.extra=-Dconfiguration.write=true",
            PAGE)
        .isTrue();
  }

  @Test
  void everyReferenceKeyIsReadAndHasValidDefault() {
    Findings findings = new Findings();
    Config asUser = withUserOrigin(ConfigFactory.parseResources("reference.conf"));

    assertThat(NodeSettings.load(asUser, Map.of(), findings)).isNotNull();
    assertThat(ConfiguredPolicies.load(asUser, findings)).isNotNull();
    // A user's empty value must not disable a protection, although it is the default.
    assertThat(findings.list())
        .filteredOn(
            finding -> !finding.problem().matches("the value is empty.*|this setting is for.*"))
        .extracting(Finding::path)
        .containsExactly("actormesh.cluster.protocol-version");
  }

  @Test
  void everyEnvironmentVariableOverridesDeclaredKey() {
    assertThat(Environment.KEYS.values())
        .doesNotHaveDuplicates()
        .allMatch(ConfigFactory.parseResources("reference.conf")::hasPath);
  }

  private static Config withUserOrigin(Config reference) {
    String text = reference.root().render(ConfigRenderOptions.concise());
    return ConfigFactory.parseString(
        text, ConfigParseOptions.defaults().setOriginDescription("user"));
  }
}
