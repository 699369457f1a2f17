package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Maps {@code MESH_*} environment variables to configuration keys. The variables take precedence
 * over configuration files.
 */
final class Environment {

  private static final String PREFIX = "MESH_";
  private static final String HTTP_PORT = "MESH_HTTP_PORT";
  private static final String LABELS = "MESH_LABELS";
  private static final Set<String> PROTECTIVE = Set.of("MESH_ADMIN_TOKEN", "MESH_PROFILE");

  /** The configuration key for each supported variable. */
  static final Map<String, String> KEYS =
      Map.ofEntries(
          Map.entry("MESH_NODE", "actormesh.node.name"),
          Map.entry("MESH_HOST", "actormesh.cluster.host"),
          Map.entry("MESH_PORT", "actormesh.cluster.port"),
          Map.entry("MESH_LINK_PORT", "actormesh.link.port"),
          Map.entry(HTTP_PORT, "actormesh.ingress.port"),
          Map.entry("MESH_ADMIN_PORT", "actormesh.admin.port"),
          Map.entry("MESH_ADMIN_TOKEN", "actormesh.admin.token"),
          Map.entry("MESH_SECRET", "actormesh.cluster.secret"),
          Map.entry("MESH_SECRET_FILE", "actormesh.cluster.secret-file"),
          Map.entry("MESH_ENCRYPTED_NETWORK", "actormesh.cluster.encrypted-network"),
          Map.entry("MESH_SEEDS", "actormesh.discovery.seeds"),
          Map.entry("MESH_ARBITER", "actormesh.cluster.arbiter"),
          Map.entry("MESH_ZONE", "actormesh.node.zone"),
          Map.entry("MESH_VERSION", "actormesh.node.version"),
          Map.entry(LABELS, "actormesh.node.labels"),
          Map.entry("MESH_SERVICES", "actormesh.node.services"),
          Map.entry("MESH_POLICIES_DIR", "actormesh.policies.directory"),
          Map.entry("MESH_PROFILE", "actormesh.profile"),
          Map.entry("MESH_TRAINING", LoadedSettings.TRAINING),
          Map.entry("MESH_STATE_URL", "actormesh.state.url"),
          Map.entry("MESH_STATE_USER", "actormesh.state.user"),
          Map.entry("MESH_STATE_PASSWORD", "actormesh.state.password"),
          Map.entry("MESH_STATE_PASSWORD_FILE", "actormesh.state.password-file"));

  private Environment() {}

  /** Returns the configuration with the overrides from the environment variables applied. */
  static Config applyOverrides(Config config, Map<String, String> environment, Findings findings) {
    Config result = config;
    // The variables are sorted so that findings are reported in a deterministic order.
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      if (variable.getKey().startsWith(PREFIX)) {
        result =
            parseVariable(variable.getKey(), variable.getValue(), config, findings)
                .withFallback(result);
      }
    }
    return result;
  }

  private static Config parseVariable(
      String name, String rawValue, Config config, Findings findings) {
    String value = unquoted(rawValue.strip());
    String key = KEYS.get(name);
    if (key == null) {
      findings.add(
          Finding.error(name, "environment", "unknown environment variable", suggestFix(name)));
      return ConfigFactory.empty();
    }
    // Many tools pass an unset variable as an empty one, so an empty value is ignored unless it has
    // a meaning, or would leave the node unprotected. The reader of the key reports the latter.
    boolean unprotected =
        PROTECTIVE.contains(name)
            && config.hasPath(key)
            && ValueOrigin.isReference(config.getValue(key));
    if (value.isBlank() && !name.equals(HTTP_PORT) && !unprotected) {
      return ConfigFactory.empty();
    }
    Object parsed = name.equals(LABELS) ? parseLabels(value, findings) : value;
    return ConfigValueFactory.fromAnyRef(parsed, name).atPath(key);
  }

  /**
   * Removes enclosing quotes. Values in env files are often quoted, and Docker passes the quotes on
   * as part of the value.
   */
  private static String unquoted(String value) {
    int last = value.length() - 1;
    boolean quoted =
        last > 0
            && value.charAt(0) == value.charAt(last)
            && (value.charAt(0) == '"' || value.charAt(0) == '\'');
    return quoted ? value.substring(1, last).strip() : value;
  }

  private static Map<String, String> parseLabels(String value, Findings findings) {
    Map<String, String> labels = new TreeMap<>();
    for (String part : value.split(",", -1)) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        labels.put(part.substring(0, equals).strip(), part.substring(equals + 1).strip());
      } else {
        String problem = "invalid label \"" + part.strip() + "\" (expected: name=value)";
        findings.add(
            Finding.error(
                LABELS, "environment", problem, "Use a comma-separated list, such as a=b,c=d"));
      }
    }
    return labels;
  }

  private static String suggestFix(String name) {
    if (name.matches(".*_SERVICE_(HOST|PORT)(_.*)?|.*_PORT(_\\d+_.*)?")) {
      return "Kubernetes injects such variables for Services whose names start with \"mesh\"."
          + " Rename the Service, or set enableServiceLinks: false in the pod spec";
    }
    return NearestKey.of(name, KEYS.keySet())
        .map(suggestion -> "Did you mean " + suggestion + "?")
        .orElseGet(
            () ->
                "Remove it. Supported variables: "
                    + String.join(", ", new TreeMap<>(KEYS).keySet()));
  }
}
