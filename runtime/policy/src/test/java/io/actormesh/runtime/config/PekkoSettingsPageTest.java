package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.PekkoRule.Treatment;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PekkoSettingsPageTest {

  private static final Map<String, Treatment> SECTIONS =
      Map.of(
          "## Settings with an Actormesh equivalent", Treatment.ALIAS,
          "## Changed defaults", Treatment.DEFAULT,
          "## Merged settings", Treatment.MERGED,
          "## Overridden settings", Treatment.FIXED,
          "## Unused settings", Treatment.UNUSED,
          "## Settings that affect the mesh", Treatment.RISKY);

  private static final Pattern ROW =
      Pattern.compile("\\| `([^`]+)` \\|(?: `(actormesh[^`]+)` \\|)?.*");

  @Test
  void pageListsExactlyTheRules() throws IOException {
    List<String> documented = new ArrayList<>();
    Treatment section = null;
    for (String line : Files.readAllLines(Path.of("../../docs/reference/pekko-settings.md"))) {
      section = line.startsWith("## ") ? SECTIONS.get(line) : section;
      Matcher row = ROW.matcher(line);
      if (section != null && row.matches()) {
        documented.add(
            section + " " + row.group(1) + " " + (row.group(2) == null ? "" : row.group(2)));
      }
    }

    assertThat(documented)
        .containsExactlyInAnyOrderElementsOf(
            PekkoRules.ALL.stream()
                .map(rule -> rule.treatment() + " " + rule.key() + " " + rule.equivalent())
                .toList());
  }

  @Test
  void everyEquivalentExists() {
    Config reference = ConfigFactory.defaultReference();
    assertThat(PekkoRules.ALL)
        .allMatch(rule -> rule.equivalent().isEmpty() || reference.hasPath(rule.equivalent()));
  }

  @Test
  void everyPekkoKeyInTheMeshsReferenceFilesHasRule() throws IOException {
    List<URL> files = Collections.list(getClass().getClassLoader().getResources("reference.conf"));
    List<Config> ours =
        files.stream()
            .map(ConfigFactory::parseURL)
            .filter(file -> file.root().containsKey("actormesh"))
            .toList();

    assertThat(ours)
        .hasSizeGreaterThanOrEqualTo(2)
        .allSatisfy(file -> assertThat(PekkoOverrides.keysWithoutRule(file)).isEmpty());
  }
}
