package io.actormesh.runtime.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One value of a setting that differs between the hosts of a service, and the nodes that have it.
 */
public record SettingDifference(String setting, String value, List<String> nodes) {

  /**
   * Returns each value of the settings that differ, ordered by setting.
   *
   * @param settings the configured settings of the service, by node
   */
  public static List<SettingDifference> of(Map<String, Map<String, ConfiguredValue>> settings) {
    Map<String, Map<String, ConfiguredValue>> byNode = new TreeMap<>(settings);
    return byNode.values().stream()
        .flatMap(values -> values.keySet().stream())
        .distinct()
        .sorted()
        .map(setting -> valuesOf(setting, byNode))
        .filter(values -> values.size() > 1)
        .flatMap(List::stream)
        .toList();
  }

  private static List<SettingDifference> valuesOf(
      String setting, Map<String, Map<String, ConfiguredValue>> byNode) {
    Map<Integer, SettingDifference> byHash = new LinkedHashMap<>();
    byNode.forEach(
        (node, values) -> {
          ConfiguredValue value = values.getOrDefault(setting, ConfiguredValue.DEFAULT);
          byHash.merge(
              value.hash(),
              new SettingDifference(setting, value.text(), List.of(node)),
              SettingDifference::plus);
        });
    return List.copyOf(byHash.values());
  }

  private SettingDifference plus(SettingDifference other) {
    return new SettingDifference(
        setting, value, Stream.concat(nodes.stream(), other.nodes.stream()).toList());
  }
}
