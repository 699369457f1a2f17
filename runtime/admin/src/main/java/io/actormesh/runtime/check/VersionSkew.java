package io.actormesh.runtime.check;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds nodes that run different application versions. */
final class VersionSkew {

  private VersionSkew() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    Map<String, String> nodes =
        snapshot.nodes().stream()
            .filter(node -> !node.version().isEmpty())
            .collect(
                Collectors.groupingBy(
                    NodeSnapshot::version,
                    TreeMap::new,
                    Collectors.mapping(NodeSnapshot::name, Collectors.joining(", "))));
    if (nodes.size() < 2) {
      return Stream.empty();
    }
    String versions =
        nodes.entrySet().stream()
            .map(each -> each.getKey() + " on " + each.getValue())
            .collect(Collectors.joining("; "));
    boolean updating = snapshot.mayBeUpdating();
    return Stream.of(
        new MeshFinding(
            FindingCode.VERSIONS,
            updating ? Severity.INFO : Severity.WARNING,
            "the mesh",
            "Nodes run different versions: " + versions + ".",
            updating
                ? "No action is needed during a rolling update."
                : "No node has changed its state for 30 minutes. Complete the update or roll it"
                    + " back."));
  }
}
