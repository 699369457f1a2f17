package io.actormesh.runtime.check;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds services whose hosts have different settings for them. */
final class ConfigurationSkew {

  private ConfigurationSkew() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.services().stream()
        .filter(service -> !service.differences().isEmpty())
        .map(service -> finding(service, snapshot.mayBeUpdating()));
  }

  private static MeshFinding finding(ServiceSnapshot service, boolean updating) {
    Map<String, String> groups =
        service.differences().stream()
            .collect(
                Collectors.groupingBy(
                    SettingDifference::setting,
                    TreeMap::new,
                    Collectors.mapping(
                        each -> String.join(", ", each.nodes()), Collectors.joining(" | "))));
    return new MeshFinding(
        FindingCode.CONFIGURATION,
        updating ? Severity.INFO : Severity.WARNING,
        "service " + service.name(),
        groups.entrySet().stream()
            .map(each -> each.getKey() + " (" + each.getValue() + ")")
            .collect(Collectors.joining("; ", "The configuration differs between nodes: ", ".")),
        "Run 'meshctl policies get "
            + service.name()
            + "' to see the values, and restart the nodes that have the wrong ones with the current configuration.");
  }
}
