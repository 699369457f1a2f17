package io.actormesh.runtime.check;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a database that nodes cannot use, and reports it once for all of them. */
final class DatabaseOutage {

  private DatabaseOutage() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    List<NodeSnapshot> nodes =
        snapshot.nodes().stream()
            .filter(node -> !node.reported().databaseProblem().isEmpty())
            .toList();
    if (nodes.isEmpty()) {
      return Stream.empty();
    }
    String problems =
        nodes.stream()
            .map(node -> node.reported().databaseProblem().replaceFirst("\\.$", ""))
            .distinct()
            .limit(3)
            .collect(Collectors.joining(". ", "", "."));
    String names = nodes.stream().map(NodeSnapshot::name).collect(Collectors.joining(", "));
    return Stream.of(
        new MeshFinding(
            FindingCode.DATABASE,
            Severity.ERROR,
            "the database",
            problems + " Affected nodes: " + names + ".",
            fix(problems)));
  }

  private static String fix(String problems) {
    String lower = problems.toLowerCase(Locale.ROOT);
    return (lower.contains("too many") || lower.contains("connection slots")
            ? "Raise the database's connection limit, end idle sessions of other clients, or lower actormesh.state.connections."
            : "Check the database server, the network and the credentials.")
        + " The nodes reconnect without a restart.";
  }
}
