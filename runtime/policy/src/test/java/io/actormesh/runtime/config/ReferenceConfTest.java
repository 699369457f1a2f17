package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the reference.conf files of all modules and the settings readers are consistent. */
class ReferenceConfTest {

  private static final Pattern VARIABLE = Pattern.compile("Environment variable: (\\w+)");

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

  @Test
  void commentsNameExactlyTheEnvironmentVariables() {
    Map<String, String> named = new HashMap<>();
    collectVariables(
        "actormesh", ConfigFactory.parseResources("reference.conf").getValue("actormesh"), named);

    assertThat(named)
        .allSatisfy((key, variable) -> assertThat(Environment.KEYS).containsEntry(variable, key))
        .hasSameSizeAs(Environment.KEYS);
  }

  private static void collectVariables(String key, ConfigValue value, Map<String, String> named) {
    VARIABLE
        .matcher(String.join("", value.origin().comments()))
        .results()
        .forEach(found -> named.put(key, found.group(1)));
    if (value instanceof ConfigObject object) {
      object.forEach((name, child) -> collectVariables(key + "." + name, child, named));
    }
  }

  private static Config withUserOrigin(Config reference) {
    String text = reference.root().render(ConfigRenderOptions.concise());
    return ConfigFactory.parseString(
        text, ConfigParseOptions.defaults().setOriginDescription("user"));
  }
}
