package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the node's Consul tags from {@code actormesh.consul.tags}. Tags of the form {@code
 * name=value} also become node labels, with lower precedence than explicitly configured labels.
 */
final class ConsulTags {

  private static final String KEY = "actormesh.consul.tags";
  private static final String LABELS = "actormesh.node.labels";

  private ConsulTags() {}

  /** Returns the configuration with the labels from the node's Consul tags added as a fallback. */
  static Config withLabels(Config config) {
    Map<String, String> labels = new TreeMap<>();
    for (String tag : tags(config)) {
      int equals = tag.indexOf('=');
      if (equals > 0 && TextRule.LABEL.accepts(tag.substring(0, equals))) {
        labels.put(tag.substring(0, equals), tag.substring(equals + 1));
      }
    }
    return labels.isEmpty()
        ? config
        : config.withFallback(ConfigValueFactory.fromMap(labels, KEY).atPath(LABELS));
  }

  private static List<String> tags(Config config) {
    try {
      return config.hasPath(KEY) ? config.getStringList(KEY) : List.of();
    } catch (ConfigException invalid) {
      // A value of the wrong type is reported later, when ConsulReader validates the key.
      return List.of();
    }
  }
}
