package io.actormesh.runtime.node.port;

import io.actormesh.runtime.admin.NodeDiagnostics;
import io.actormesh.runtime.check.ConfiguredValue;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.policy.EffectivePolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Extracts the settings on which all nodes, or the hosts of a service, should agree. */
final class ConfiguredSettings {

  /** The settings that depend on the size of a machine. */
  private static final Set<String> PER_NODE = Set.of("instances", "blocking-threads");

  /** The limits keep a node's report well below Artery's frame size. */
  private static final int MAX_SETTINGS = 1000;

  private static final int MAX_TEXT = 48_000;
  private static final int MAX_VALUE = 2000;

  private ConfiguredSettings() {}

  /** Returns {@link NodeDiagnostics#settings}. Omits services that exceed the limits. */
  static Map<String, Map<String, ConfiguredValue>> of(
      NodeSettings.Cluster cluster, Stream<EffectivePolicy> policies) {
    Map<String, Map<String, ConfiguredValue>> byService = new HashMap<>();
    byService.put(NodeDiagnostics.MEMBERSHIP, membership(cluster));
    int settingsLeft = MAX_SETTINGS;
    int textLeft = MAX_TEXT;
    for (EffectivePolicy policy : policies.toList()) {
      Map<String, String> configured = configured(policy);
      settingsLeft -= configured.size();
      if (settingsLeft < 0) {
        break;
      }
      Map<String, ConfiguredValue> values = new HashMap<>();
      for (Map.Entry<String, String> setting : configured.entrySet()) {
        ConfiguredValue value =
            ConfiguredValue.of(setting.getValue(), Math.max(20, Math.min(MAX_VALUE, textLeft)));
        textLeft -= value.text().length();
        values.put(setting.getKey(), value);
      }
      byService.put(policy.service(), values);
    }
    return byService;
  }

  /** Omits the settings in which a difference already prevents a node from joining. */
  private static Map<String, ConfiguredValue> membership(NodeSettings.Cluster cluster) {
    Map<String, ConfiguredValue> values = new HashMap<>();
    Map.<String, Object>of(
            "cluster.profile", cluster.profile(),
            "cluster.failure-detector.acceptable-pause", cluster.heartbeatPause(),
            "cluster.split-brain.stable-after", cluster.splitBrain().stableAfter(),
            "cluster.split-brain.quorum-size", cluster.splitBrain().quorumSize(),
            "cluster.max-frame-size", cluster.maxFrameBytes())
        .forEach((key, value) -> values.put(key, ConfiguredValue.of(text(value), MAX_VALUE)));
    return values;
  }

  private static Map<String, String> configured(EffectivePolicy policy) {
    Map<String, String> configured = new TreeMap<>();
    policy
        .values()
        .forEach(
            (key, value) -> {
              boolean isSet =
                  value.level() == EffectivePolicy.Level.SERVICE
                      || (value.level() == EffectivePolicy.Level.DEFAULT
                          && !value.origin().contains("reference.conf"));
              if (isSet && !PER_NODE.contains(key)) {
                configured.put(key, text(value.value()));
              }
            });
    policy
        .operations()
        .forEach(
            (operation, values) ->
                values.forEach(
                    (key, value) -> {
                      if (value.level() == EffectivePolicy.Level.OPERATION) {
                        configured.put("operations." + operation + "." + key, text(value.value()));
                      }
                    }));
    return configured;
  }

  /** Sorts keys and sets, because their order can differ between JVMs. */
  private static String text(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(each -> each.getKey() + " = " + text(each.getValue()))
          .sorted()
          .collect(Collectors.joining(", ", "{ ", " }"));
    }
    if (value instanceof Collection<?> elements) {
      Stream<String> texts = elements.stream().map(ConfiguredSettings::text);
      return (elements instanceof Set ? texts.sorted() : texts)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return String.valueOf(value);
  }
}
