package io.actormesh.runtime.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads pod labels from a file written by the Kubernetes Downward API, which has one {@code
 * name="value"} line per label. They become node labels, with lower precedence than explicitly
 * configured labels. The standard version and zone labels also provide the defaults for the node's
 * version and zone.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/downward-api/">Downward API</a>
 */
final class LabelsFile {

  static final String KEY = "actormesh.node.labels-file";

  /** The label that Kubernetes recommends for the application version. */
  static final String VERSION_LABEL = "app.kubernetes.io/version";

  /** The zone label, which Kubernetes 1.35 and later copy from the Kubernetes node to the pod. */
  static final String ZONE_LABEL = "topology.kubernetes.io/zone";

  private static final String LABELS = "actormesh.node.labels";
  private static final String VERSION = "actormesh.node.version";
  private static final String ZONE = "actormesh.node.zone";
  private static final Pattern LINE = Pattern.compile("([^=\\s]+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

  private LabelsFile() {}

  /**
   * Returns the configuration with the file's labels added as a fallback, or unchanged if no labels
   * file is configured.
   */
  static Config withLabels(Config config, Findings findings) {
    Optional<String> file = configuredFile(config);
    if (file.isEmpty()) {
      return config;
    }
    String origin = origin(config);
    Map<String, String> labels = new TreeMap<>();
    for (String line : readLines(file.get(), origin, findings)) {
      Matcher matcher = LINE.matcher(line);
      if (matcher.matches()) {
        labels.put(matcher.group(1), matcher.group(2).replaceAll("\\\\(.)", "$1"));
      } else if (!line.isBlank()) {
        String problem =
            "invalid line in \"" + file.get() + "\" (expected: name=\"value\"): " + line.strip();
        findings.add(
            Finding.error(KEY, origin, problem, "Mount the pod's metadata.labels at this path"));
      }
    }
    Config labeled =
        config.withFallback(ConfigValueFactory.fromMap(labels, file.get()).atPath(LABELS));
    Config versioned = withDefault(labeled, VERSION, labels.get(VERSION_LABEL), file.get());
    return withDefault(versioned, ZONE, labels.get(ZONE_LABEL), file.get());
  }

  private static Config withDefault(
      Config config, String key, @Nullable String label, String file) {
    boolean configured = config.hasPath(key) && !ValueOrigin.isReference(config.getValue(key));
    return label == null || configured
        ? config
        : config.withValue(key, ConfigValueFactory.fromAnyRef(label, file));
  }

  private static Optional<String> configuredFile(Config config) {
    if (!config.hasPath(KEY)) {
      return Optional.empty();
    }
    ConfigValue value = config.getValue(KEY);
    // A non-string value is reported later, when the key is validated.
    return value.valueType() == ConfigValueType.STRING
        ? Optional.of((String) value.unwrapped()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  private static String origin(Config config) {
    return ValueOrigin.describe(config.getValue(KEY).origin(), KEY);
  }

  private static List<String> readLines(String file, String origin, Findings findings) {
    try {
      return Files.readAllLines(Path.of(file), UTF_8);
    } catch (IOException | InvalidPathException e) {
      String problem = "failed to read \"" + file + "\": " + e;
      String fix = "Mount the pod's metadata.labels at this path, or remove the setting";
      findings.add(Finding.error(KEY, origin, problem, fix));
      return List.of();
    }
  }
}
