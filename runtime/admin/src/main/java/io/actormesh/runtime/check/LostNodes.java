package io.actormesh.runtime.check;

import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds nodes that the mesh has recently removed without a drain. */
final class LostNodes {

  private static final Duration RECENT = Duration.ofMinutes(5);

  private LostNodes() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return new TreeMap<>(snapshot.lost())
        .entrySet().stream()
            .filter(lost -> lost.getValue().isAfter(snapshot.now().minus(RECENT)))
            .map(lost -> finding(lost.getKey(), lost.getValue(), snapshot));
  }

  private static MeshFinding finding(String name, Instant at, MeshSnapshot snapshot) {
    boolean back =
        snapshot.nodes().stream().anyMatch(node -> node.name().equals(name) && node.reachable());
    return new MeshFinding(
        FindingCode.LOST,
        back ? Severity.INFO : Severity.WARNING,
        "node " + name,
        "The node was removed without a drain at " + at + (back ? ", and has restarted." : "."),
        "Check the node's log and exit code for a crash, an OutOfMemoryError or a network failure."
            + (back ? "" : " If its process is still running, stop it."));
  }
}
