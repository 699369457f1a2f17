package io.actormesh.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the pattern of secret paths and the list of protective variables agree with the
 * readers. The readers reveal their declarations through the errors for invalid values.
 */
class DeclaredProtectionsTest {

  private static final String SECRET = "zq7secret";
  private static final Config REFERENCE = ConfigFactory.defaultReference();

  private static List<Finding> errors(Map<String, ?> settings) {
    Findings findings = new Findings();
    NodeSettings.load(ConfigFactory.parseMap(settings).withFallback(REFERENCE), Map.of(), findings);
    return findings.errors();
  }

  /** Gives all settings the value, and returns the paths of those that then have the problem. */
  private static List<String> pathsWith(Object value, String problem) {
    Map<String, Object> settings = new HashMap<>();
    fill("actormesh", REFERENCE.getObject("actormesh").unwrapped(), value, settings);
    return errors(settings).stream()
        .filter(error -> error.problem().startsWith(problem))
        .map(Finding::path)
        .distinct()
        .toList();
  }

  private static void fill(String path, Object defaults, Object value, Map<String, Object> all) {
    if (defaults instanceof Map<?, ?> section && !section.isEmpty()) {
      section.forEach((key, child) -> fill(path + ".\"" + key + '"', child, value, all));
    } else {
      all.put(defaults instanceof Map ? path + ".name" : path, value);
    }
  }

  @Test
  void secretIsHiddenAlsoIfItIsAssignedToItsSection() {
    // Only the error for a secret omits the value.
    List<String> secrets = pathsWith(List.of(SECRET), "invalid value (expected:");

    assertThat(secrets).contains("actormesh.state.password", "actormesh.tracing.headers.name");
    for (String secret : secrets) {
      for (String path : List.of(secret, secret.substring(0, secret.lastIndexOf('.')))) {
        assertThat(errors(Map.of(path, List.of(SECRET))).toString())
            .as("SecretValues must match %s", path)
            .contains(path)
            .doesNotContain(SECRET);
      }
    }
  }

  @Test
  void misspelledVariableOfEachProtectionIsRejected() {
    List<String> protections = pathsWith("", "the value is empty, which would disable");

    assertThat(protections).contains("actormesh.admin.token", "actormesh.ingress.tls.key-file");
    assertThat(protections)
        .filteredOn(path -> !path.endsWith(".key-file"))
        .filteredOn(path -> !isRejected(path.toUpperCase(Locale.ROOT).replaceAll("\\W", "_") + "X"))
        .as("the protections that ProtectiveVariables lacks")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "consul", "external.partner", "remote-clusters.eu"})
  void certificateWithoutItsKeyIsRejected(String section) {
    assertThat(errors(Map.of("actormesh." + section + ".certificate-file", "a.pem")).toString())
        .contains("key-file");
  }

  @ParameterizedTest
  @CsvSource({
    "EXTERNAL_MY_PARTNER_AUTHORITY_FIEL, true",
    "REMOTE_CLUSTERS_EU_CLIENT_AUTORITY_FILE, true",
    "EXTERNAL_PARTNER_REGION_CODE, false",
    "ADMIN_PEM_FILE, false",
    "CONSUL_KEY_SIZE, false"
  })
  void onlyVariablesThatResembleAProtectionAreRejected(String variable, boolean rejected) {
    assertThat(isRejected("ACTORMESH_" + variable)).isEqualTo(rejected);
  }

  private static boolean isRejected(String variable) {
    return catchThrowable(() -> ProtectiveVariables.rejectIfMisspelled(variable)) != null;
  }
}
