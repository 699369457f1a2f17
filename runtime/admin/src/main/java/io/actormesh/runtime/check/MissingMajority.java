package io.actormesh.runtime.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes that have no majority, and reports them in one finding. */
final class MissingMajority {

  /** The name of the health warning. Nodes exchange it as text, so it must not change. */
  static final String CHECK = "majority";

  private static final String IMPACT =
      " Stateless services, the ingress and proxy routes keep working there, with the last policies."
          + " Singletons, entities, consumers, topics and policy changes are unavailable.";

  private static final String RESTORE_NODES =
      "With an arbiter, follow the advice in the node's report. Without one, restart the missing"
          + " nodes or repair the network, and the mesh resumes automatically."
          + " If their processes have stopped permanently, run 'meshctl lost <node>...'.";

  private MissingMajority() {}

  static Stream<Symptom> of(MeshSnapshot snapshot) {
    List<NodeSnapshot> nodes =
        snapshot.nodes().stream().filter(node -> cause(node).isPresent()).toList();
    if (nodes.isEmpty()) {
      return Stream.empty();
    }
    NodeSnapshot reporter =
        nodes.stream()
            .filter(node -> node.name().equals(snapshot.observer()))
            .findFirst()
            .orElse(nodes.get(0));
    String names = MeshCheck.list(nodes.stream().map(NodeSnapshot::name).distinct().toList());
    MeshFinding finding =
        new MeshFinding(
            FindingCode.NO_MAJORITY,
            Severity.ERROR,
            "the mesh",
            "Nodes without a majority: "
                + names
                + "."
                + IMPACT
                + " Node "
                + reporter.name()
                + " reports: "
                + cause(reporter).orElseThrow(),
            RESTORE_NODES);
    Set<String> suspended =
        snapshot.services().stream()
            .filter(service -> suspends(service, snapshot))
            .map(ServiceSnapshot::name)
            .collect(Collectors.toSet());
    return Stream.of(new Symptom(finding, suspended, ""));
  }

  /**
   * Returns whether a service waits for a majority. A singleton service is recognized by having
   * fewer instances than hosts.
   */
  static boolean suspends(ServiceSnapshot service, MeshSnapshot snapshot) {
    long hosts =
        snapshot.nodes().stream()
            .filter(node -> node.reachable() && service.schemas().containsKey(node.name()))
            .count();
    boolean singleton =
        hosts > 0 && service.ready() == 0 && service.instances() < service.schemas().size();
    return (service.keyed() || singleton) && affectsObserver(snapshot);
  }

  /** Returns whether the node that runs the check has no majority. */
  static boolean affectsObserver(MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .anyMatch(node -> node.name().equals(snapshot.observer()) && cause(node).isPresent());
  }

  private static Optional<String> cause(NodeSnapshot node) {
    return node.reported().warnings().stream()
        .filter(warning -> warning.check().equals(CHECK))
        .map(warning -> warning.warning().summary())
        .findFirst();
  }
}
