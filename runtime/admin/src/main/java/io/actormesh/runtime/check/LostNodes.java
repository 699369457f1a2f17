package io.actormesh.runtime.check;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds nodes that the mesh has recently removed without a drain. */
final class LostNodes {

  private static final Duration RECENT = Duration.ofMinutes(5);

  private LostNodes() {}

  static Stream<Symptom> of(MeshSnapshot snapshot) {
    return new TreeMap<>(snapshot.lost())
        .entrySet().stream()
            .filter(lost -> lost.getValue().at().isAfter(snapshot.now().minus(RECENT)))
            .map(lost -> symptom(lost.getKey(), lost.getValue(), snapshot));
  }

  private static Symptom symptom(String name, LostNode lost, MeshSnapshot snapshot) {
    boolean back =
        snapshot.nodes().stream().anyMatch(node -> node.name().equals(name) && node.reachable());
    List<String> unhosted =
        snapshot.services().stream()
            .filter(service -> !back && service.schemas().isEmpty())
            .map(ServiceSnapshot::name)
            .filter(lost.services()::contains)
            .sorted()
            .toList();
    MeshFinding finding =
        new MeshFinding(
            FindingCode.LOST,
            back ? Severity.INFO : Severity.WARNING,
            "node " + name,
            "The node was removed without a drain at "
                + lost.at()
                + (back ? ", and has restarted." : ".")
                + (unhosted.isEmpty()
                    ? ""
                    : " No other node hosts " + MeshCheck.list(unhosted) + "."),
            "Check the node's log and exit code for a crash, an OutOfMemoryError or a network failure."
                + (back ? "" : " If its process is still running, stop it.")
                + (unhosted.isEmpty() ? "" : " Then start it again."));
    return new Symptom(finding, Set.copyOf(unhosted), name);
  }
}
