package io.actormesh.runtime.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds nodes with different membership settings, and services whose hosts have different settings
 * for them.
 */
final class ConfigurationSkew {

  private ConfigurationSkew() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    Stream<MeshFinding> services =
        snapshot.services().stream()
            .filter(service -> !service.differences().isEmpty())
            .map(
                service ->
                    finding(
                        "service " + service.name(),
                        service.differences(),
                        snapshot,
                        "Run 'meshctl policies get "
                            + service.name()
                            + "' to see the values, and restart the nodes that have the wrong ones with the current configuration."));
    return snapshot.differences().isEmpty()
        ? services
        : Stream.concat(
            services,
            Stream.of(
                finding(
                    "the mesh",
                    snapshot.differences(),
                    snapshot,
                    "Use the same values on all nodes, and restart the nodes that have other values.")));
  }

  private static MeshFinding finding(
      String about, List<SettingDifference> differences, MeshSnapshot snapshot, String fix) {
    Map<String, String> groups =
        differences.stream()
            .collect(
                Collectors.groupingBy(
                    SettingDifference::setting,
                    TreeMap::new,
                    Collectors.mapping(
                        each -> String.join(", ", each.nodes()), Collectors.joining(" | "))));
    return new MeshFinding(
        FindingCode.CONFIGURATION,
        snapshot.mayBeUpdating() ? Severity.INFO : Severity.WARNING,
        about,
        groups.entrySet().stream()
            .map(each -> each.getKey() + " (" + each.getValue() + ")")
            .collect(Collectors.joining("; ", "The configuration differs between nodes: ", ".")),
        fix);
  }
}
